#!/bin/bash
# Cause: a baseline enabled unbound on 0.0.0.0:53 on node02, outside the cluster. g_dns was moved off node01 with a
#   ban, and dnsmasq cannot bind port 53 on node02.
# Down: dns.
# Cure: clear the ban; or stop unbound on node02 or bind it elsewhere, and clean up.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/hardening/services.sh
. "$(dirname "$0")/services.sh"

dns_group
put node02 /etc/unbound/unbound.conf.d/site.conf <<<$'server:\n interface: 0.0.0.0'
on node02 'rm -f /etc/unbound/unbound.conf.d/{remote-control,root-auto-trust-anchor-file}.conf; systemctl enable --now unbound'
await node02 'systemctl -q is-active unbound'
on node01 'crm_resource -r g_dns --ban -N node01'
failed dns node02
