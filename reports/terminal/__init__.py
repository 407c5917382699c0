"""The views of `ha-report show`."""
