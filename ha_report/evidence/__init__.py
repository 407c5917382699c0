"""The evidence on a trouble, collected without knowing any program: said, unusual, done, and what differs."""
