"""The evidence on a trouble, gathered without knowing any program: said, unusual, done, and what differs."""
