"""Builds what each output shows around the answer, as the plain data that `reports` lays out."""
