"""What the files could have shown: the periods that each node's sources cover, and the gaps in between."""
