"""Formats text for all outputs: numbers, times, languages and control characters."""
