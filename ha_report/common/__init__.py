"""Helpers that know nothing of clusters: times, numbers, texts, searches and processes."""
