"""The top of every output: the state of the cluster and the headline."""
