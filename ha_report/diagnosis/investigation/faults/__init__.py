"""Looks up what the messages and parameters of a failed resource name, on its node and on a node where it works."""
