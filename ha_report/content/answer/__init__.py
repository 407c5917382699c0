"""Builds the one answer that all outputs show.  Start at `choose_subject` and `answer_on`."""
