"""The one history of an incident: the state of each resource and node over time, which every output reads."""
