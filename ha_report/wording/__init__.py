"""The sentences for each kind of fact.  Outputs and rules only select facts; their wording is defined here."""
