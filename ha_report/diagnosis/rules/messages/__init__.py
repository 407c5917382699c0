"""Rules about messages that no failure accounts for."""
