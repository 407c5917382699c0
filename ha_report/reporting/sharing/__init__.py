"""Makes the copy of the files that `ha-report share` packs."""
