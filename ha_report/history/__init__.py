"""The history of a cluster: the state of each resource and node over time.  All outputs are based on it."""
