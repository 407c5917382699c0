"""What changed: the configuration, tickets, packages, files, commands, reboots.  `listing.changes_of` has the one list."""
