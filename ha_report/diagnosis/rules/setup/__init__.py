"""Rules on what may happen, and on what the files lack."""
