"""What can be concluded from an incident, a folder for each subject; a file that has rules ends in RULES = (...)."""
