"""Says whether the next failover will work: rehearses each failure, and joins the result with that of the checks."""
