"""The one reader of logs: any lines of all nodes, in order of time, with the routine ones marked."""
