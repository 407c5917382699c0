"""Rules on messages that no failure accounts for."""
