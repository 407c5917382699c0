"""Retells the account of one incident for a customer or a manager."""
