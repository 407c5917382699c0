"""Makes one history of several bundles of a cluster."""
