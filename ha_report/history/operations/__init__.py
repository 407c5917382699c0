"""Builds failed operations from log lines and status entries."""
