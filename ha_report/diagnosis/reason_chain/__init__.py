"""Follows the scheduler's reasons to what set them; `show`, `why` and `audit` share this chain."""
