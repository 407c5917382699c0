"""Rules about resources that the cluster does not start although nothing failed."""
