"""Re-reads lines of the input files, and analyses messages that no pattern matches."""
