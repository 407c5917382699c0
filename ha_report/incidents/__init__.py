"""Tells the incidents in a cluster's history apart.  In the code, one is a `Disruption`: `ClusterData` is all that was read."""
