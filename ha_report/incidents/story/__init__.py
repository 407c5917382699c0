"""The story: a chronological account of an incident in steps."""
