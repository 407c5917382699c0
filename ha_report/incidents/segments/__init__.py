"""One history of each resource and service: whether it served, at every moment."""
