"""Puts the times of all logs and nodes on one scale, and says where that is not possible."""
