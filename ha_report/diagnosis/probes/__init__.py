"""The probes: each says whether one kind of object is broken on a node, for failures, rows, `why` and `audit`."""
