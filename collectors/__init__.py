"""Collects and redacts data from cluster nodes, and packs and unpacks archives safely."""
