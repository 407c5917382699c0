"""What set a trouble off: `search.py` finds it, by the criteria in `of_*.py`, and `wording.py` words it."""
