"""Rules on the cluster's network and quorum."""
