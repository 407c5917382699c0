"""The planner: it chooses one way to restore each service that is down, and orders all steps of an answer."""
