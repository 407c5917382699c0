"""What keeps each service off each node.  The headline, the lines by node, the spares and the steps all word these."""
