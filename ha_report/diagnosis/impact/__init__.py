"""Describes the consequences of a failure or a lost node: bans, fencing, stopped resources and failovers."""
