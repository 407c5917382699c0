"""Configuration in the syntax of the crm shell."""
