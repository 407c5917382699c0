#!/bin/bash
# Cause: the master key was rotated on node01 and the old one purged; realm-sync copies the database but not
# /etc/krb5kdc/stash, so node02 cannot decrypt it. mara synced again, and cleaned up.
# Trigger: standby of node01.
# Down: kdc, since the standby.
# Cure: copy the stash from node01 to node02, and clean up (or end the standby).
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin kdc krb5-kdc
printf 'lab-only-2\nlab-only-2\n' | admin node01 'kdb5_util add_mkey -s'
for step in 'use_mkey 2' 'update_princ_encryption -f' 'purge_mkeys -f'; do admin node01 "kdb5_util $step"; done
on node01 'systemctl start realm-sync'; mark cause
leave; barred kdc node02
admin node01 'systemctl start realm-sync'
retry kdc node02; barred kdc node02
