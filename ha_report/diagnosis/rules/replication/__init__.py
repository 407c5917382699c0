"""Rules on broken replication."""
