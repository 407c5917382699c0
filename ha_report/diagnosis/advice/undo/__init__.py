"""The commands that reverse an edit of the configuration.  `inverse.py` puts them together."""
