"""The rest of a report as plain data, shared by all outputs."""
