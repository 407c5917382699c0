"""Finds what may be a secret although no name or pattern says so.  Only files for the public are masked this widely."""
