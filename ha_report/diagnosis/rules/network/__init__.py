"""Rules about the cluster's network and quorum."""
