"""Builds the account of an incident: the chain of links from trigger to aftermath, which every output shortens.

Start at `account_of`.
"""
