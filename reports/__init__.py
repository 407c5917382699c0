"""Converts an incident to plain data, and renders that as HTML, Markdown, JSON, CSV and terminal text."""
