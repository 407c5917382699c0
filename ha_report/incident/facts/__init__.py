"""The facts of an incident: each one thing that happened or holds, with bounds on its times and the lines that show it."""
