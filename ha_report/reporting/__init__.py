"""Makes all that the files of a report hold: runs the diagnosis, masks its views, and adds the logs of the page."""
