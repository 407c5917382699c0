"""The story: a chronological account of what happened, in steps."""
