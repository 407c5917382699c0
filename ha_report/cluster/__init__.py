"""The data model of one cluster: events, operations, history, nodes, fencing and configuration."""
