#!/bin/bash
# Cause: mara disabled the resource metrics (the push gateway), which seemed unimportant. A mandatory order starts
# g_customs after it, so g_customs stopped too. Nothing failed.
# Down: g_customs (vip_customs, and customs, a privoxy); metrics on purpose.
# Cure: enable metrics, or make the order metrics-before-customs optional.
# Packages: privoxy prometheus-pushgateway.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

on both 'install -d -o privoxy -g adm /var/log/privoxy; sed -i "/^listen-address.*::1/d" /etc/privoxy/config'
service customs systemd:privoxy
configure "$(primitive metrics systemd:prometheus-pushgateway)" \
    "<rsc_order id='metrics-before-customs' first='metrics' then='g_customs'/>"
running customs node01
sleep 5
admin node02 'pcs resource disable metrics'
settle
await node01 'crm_resource --locate -r vip_customs 2>&1 | grep -q "NOT running"'
