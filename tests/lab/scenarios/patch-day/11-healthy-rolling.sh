#!/bin/bash
# Cause: healthy. node01 is put in standby, patched, rebooted by mara in good order, and taken out of standby.
# Down: nothing; ldap runs on node02.
# Cure: none.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/patch-day/services.sh
. "$(dirname "$0")/services.sh"

ldap_service
standby node01 on
running ldap node02
settle
package node01 acme-base 12.9
reboot_node node01
joined node01
standby node01 off
settle
running ldap node02
