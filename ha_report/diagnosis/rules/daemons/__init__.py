"""Rules on the cluster's own daemons."""
