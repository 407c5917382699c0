"""What a node shows to be wrong with a service whose monitor still passes."""
