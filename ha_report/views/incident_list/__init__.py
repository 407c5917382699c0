"""Builds the rows of `list`, and its totals."""
