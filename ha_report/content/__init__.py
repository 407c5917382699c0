"""Chooses what a report shows, as the plain data that `reports` lays out."""
