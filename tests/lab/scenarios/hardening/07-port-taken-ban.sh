#!/bin/bash
# Cause: healthy. g_dns was moved off node01 with a ban, which is left over. As noise, unbound, which is no resource,
#   fails to start on node02. It was planned to take port 53, as in 13; the truth was amended after the run.
# Down: nothing; dns runs on node02.
# Cure: none.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/hardening/services.sh
. "$(dirname "$0")/services.sh"

dns_group
put node02 /etc/unbound/unbound.conf.d/site.conf <<<$'server:\n interface: 0.0.0.0'
# Without its trust anchor, unbound does not start.
on node02 'rm -f /usr/share/dns/root.key /var/lib/unbound/root.key; systemctl enable --now unbound'
await node02 'systemctl -q is-failed unbound'
on node01 'crm_resource -r g_dns --ban -N node01'
running dns node02
settle
