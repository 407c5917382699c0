"""Tells the incidents in a cluster's history apart, and measures the downtime of its services."""
