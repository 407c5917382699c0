"""Rules about broken replication."""
