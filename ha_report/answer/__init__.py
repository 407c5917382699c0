"""Builds the one answer that all outputs show.  Start at `choose_subject` and `whole_answer`."""
