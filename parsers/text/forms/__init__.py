"""Detects and undoes the ways in which text gets wrapped or distorted: mails, web pages, exports and pastes."""
