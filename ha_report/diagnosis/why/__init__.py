"""Adds causes and remedies to the scheduler's reasons, for `ha-report why` and the reports."""
