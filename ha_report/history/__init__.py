"""The history of a cluster: the state of each resource and node over time.  All outputs build on this history."""
