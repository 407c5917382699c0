"""What the files show of a node's interfaces, ports, processes and stalls."""
