"""Divides a cluster's history into incidents, and measures the downtime of its services."""
