#!/bin/bash
# Cause: the account ledger was renamed svc-ledger on node02 alone, and the unit still says User=ledger (217/USER). It
#   shows at the standby of node01.
# Down: ledger.
# Cure: User=svc-ledger on node02, and clean up; or end the standby.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/hardening/services.sh
. "$(dirname "$0")/services.sh"

daemon ledger 7001 2 /opt/ledger
group g_ledger "$(address ledger_ip 192.168.100.52)" "$(primitive ledger systemd:ledger)"
running ledger node01

on node02 'usermod -l svc-ledger ledger'
standby node01 on
failed ledger node02
