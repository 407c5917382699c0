"""Rules on fencing that failed, was missing, or left a node running."""
