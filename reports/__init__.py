"""Converts the cluster data to a report, and renders that as HTML, Markdown, JSON, CSV and terminal text."""
