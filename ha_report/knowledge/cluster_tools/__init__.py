"""Reads the arguments of pcs, crmsh and Pacemaker's tools as these do, and returns the actions that they ask for."""
