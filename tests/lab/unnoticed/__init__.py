"""Faults that no monitor of Pacemaker notices, and healthy clusters that must raise no alarm."""
