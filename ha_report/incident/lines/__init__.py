"""The lines of the files: reading them again, their numbers, and how clear their messages are."""
