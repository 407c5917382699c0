"""The path from each address of the cluster to the listening process.  See docs/reference/client-path.md."""
