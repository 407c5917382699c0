"""Helps rules build their findings."""
