"""Lines of agents, services, daemons and the kernel that bear on a failure."""
