"""Nodes: who left, who saw whom, and who was fenced."""
