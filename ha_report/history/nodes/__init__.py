"""What happened to each node: membership, partitions, fencing, boots and absences."""
