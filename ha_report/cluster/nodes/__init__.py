"""Looks up how each node is set up: its network, paths, accounts, units and fence devices."""
