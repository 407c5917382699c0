"""Faults of a resource that is a unit of systemd: what systemd reported, joined with the unit's settings."""
