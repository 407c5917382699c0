"""The path from each address of the cluster to the process that listens on it.  See docs/reference/client-path.md."""
