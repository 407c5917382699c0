"""Random events on a real cluster, a recording of what really ran, and a judge of the report's facts."""
