"""Unpacks untrusted archives safely, and packs bundles."""
