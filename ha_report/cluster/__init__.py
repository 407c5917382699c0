"""The data model of one cluster's incident: events, operations, history, nodes, fencing and configuration."""
