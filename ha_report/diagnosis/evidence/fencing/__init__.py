"""What the files show of fence devices and of the fencing of a node."""
