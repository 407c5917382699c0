"""Rules about fencing that failed, was missing, or left a node running."""
