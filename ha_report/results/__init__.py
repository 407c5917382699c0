"""The data classes that the diagnosis and the audit hand to the reports."""
