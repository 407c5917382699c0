"""Plays short stories of an ordinary outage on `halab`, and records what happened."""
