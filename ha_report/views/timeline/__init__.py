"""Builds the lanes and marks of the timeline."""
