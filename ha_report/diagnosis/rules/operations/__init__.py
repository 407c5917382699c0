"""Rules about failed operations of resources."""
