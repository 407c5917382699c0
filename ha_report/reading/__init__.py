"""Turns the user's sources into one `ClusterData`.  Start at `read_cluster_data`."""
