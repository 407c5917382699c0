"""Rules about nodes that are lost, shut down, hung or out of space."""
