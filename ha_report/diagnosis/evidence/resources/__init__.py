"""What a failure means for its resource and for those that depend on it."""
