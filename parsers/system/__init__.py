"""Reads what a service needs on its node: paths, accounts, names, mounts, packages, units, settings and agents."""
