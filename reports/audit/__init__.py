"""The outputs of an audit: terminal, page and JSON."""
