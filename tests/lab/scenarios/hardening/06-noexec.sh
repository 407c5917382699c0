#!/bin/bash
# Cause: the options of the bind mount bill_fs were changed to bind,nodev,nosuid,noexec in the CIB. The program
#   /mnt/billing/billing lies on it (203/EXEC, Permission denied).
# Down: billing, on both nodes.
# Cure: drop noexec, and clean up.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/hardening/services.sh
. "$(dirname "$0")/services.sh"

daemon billing 7002 2 /srv/billing /mnt/billing
on both 'mkdir -p /mnt/billing'
group g_bill "$(bind_mount bill_fs /srv/billing /mnt/billing)" "$(address bill_ip 192.168.100.56)" \
    "$(primitive billing systemd:billing)"
running billing node01

on node01 'crm_resource -r bill_fs -p options -v bind,nodev,nosuid,noexec'
failed billing node01
failed billing node02
