"""Relates, merges and ranks the claims of all findings."""
