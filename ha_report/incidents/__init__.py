"""Tells the incidents in a cluster's history apart.  In the code, one is a `Disruption`: `Incident` is all that was read."""
