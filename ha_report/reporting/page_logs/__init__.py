"""The log lines and files that the page embeds: chosen, masked and packed."""
