"""Rules on resources that the cluster does not start although nothing failed."""
