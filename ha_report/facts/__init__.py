"""The facts about a cluster: typed events and states, each with bounds on its times and the lines that prove it."""
