"""Turns an incident into findings: what is down, why, and what to do."""
