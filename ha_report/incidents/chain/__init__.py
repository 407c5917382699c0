"""The chain of an incident: what set it off, the fault, and what made it last."""
