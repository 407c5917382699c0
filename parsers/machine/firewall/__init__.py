"""Reads firewalls: the listings of nftables and iptables, and the zones of firewalld."""
