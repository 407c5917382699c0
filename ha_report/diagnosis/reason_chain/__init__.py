"""Traces the scheduler's reasons back to their origins. `show`, `why` and `audit` all use these chains."""
