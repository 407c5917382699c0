"""Rules about IP addresses that do not start or cannot be reached."""
