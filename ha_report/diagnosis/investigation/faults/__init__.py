"""Checks the paths, ports and accounts that a failed resource uses, on its node and on a node where it works."""
