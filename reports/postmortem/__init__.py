"""The postmortem: the facts of one incident for a customer or a manager, as `postmortem.md` and on the page."""
