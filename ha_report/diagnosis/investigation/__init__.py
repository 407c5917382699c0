"""The questions that an administrator asks about a failure, also of a program that no row knows."""
