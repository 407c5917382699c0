"""The story of an incident, and its chapters."""
