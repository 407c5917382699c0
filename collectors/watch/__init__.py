"""Lets a node collect a bundle by itself when something fails."""
