"""What can be concluded from an incident, a folder for each subject; a rule is a function that is marked `@rule`."""
