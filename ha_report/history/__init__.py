"""The history of an incident: the state of each resource and node over time.  All outputs are based on it."""
