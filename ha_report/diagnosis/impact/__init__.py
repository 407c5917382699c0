"""What followed from a failure or a lost node, in words: bans, fencing, what stopped with it, and where it runs now."""
