"""Turns the cluster data into findings: what is down, why, and what to do."""
