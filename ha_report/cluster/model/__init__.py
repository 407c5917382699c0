"""The data classes that the parsers fill."""
