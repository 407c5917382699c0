"""The zone of the logs, and the steps of the nodes' clocks."""
