"""Finds what changed: configuration, tickets, packages, files, commands and reboots.  Start at `changes_of`."""
