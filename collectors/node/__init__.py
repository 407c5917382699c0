"""The shell program that collects on a node, and the ssh transport for it."""
