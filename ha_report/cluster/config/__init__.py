"""Answers questions about the cluster's configuration."""
