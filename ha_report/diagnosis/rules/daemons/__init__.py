"""Rules about the cluster's own daemons."""
