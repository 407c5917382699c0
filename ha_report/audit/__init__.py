"""Predicts whether the next failover will work, by simulating ("rehearsing") failures and running the checks."""
