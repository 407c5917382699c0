"""Keeps the structure of XML, JSON, YAML and TOML intact when their secrets are masked."""
