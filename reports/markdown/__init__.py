"""`report.md`, the report for a ticket."""
