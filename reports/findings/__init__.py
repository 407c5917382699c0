"""How all outputs lay out a finding: its parts, its proof and its steps."""
