"""Rules on failed operations of resources."""
