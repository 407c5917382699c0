"""All that was read about one cluster, as plain data, and look-ups in it."""
