"""The nodes: their membership, fencing, boots, networks and system set-up."""
