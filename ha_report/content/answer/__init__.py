"""Chooses the state lines and the headline."""
