"""The copies of replicated data: which is current at any time, and when a service ran without a spare."""
