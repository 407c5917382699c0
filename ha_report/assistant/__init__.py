"""Implements the tools of `ha-report mcp`, independently of the protocol."""
