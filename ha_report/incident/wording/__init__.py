"""The one wording of each kind of fact.  Outputs and rules choose facts, and word none themselves."""
