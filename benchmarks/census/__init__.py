"""Breaks many real daemons at once, and measures how often a report tells why they failed; see docs/dev/measurements.md."""
