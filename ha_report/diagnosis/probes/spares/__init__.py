"""Tests whether a spare node has everything that a service needs."""
