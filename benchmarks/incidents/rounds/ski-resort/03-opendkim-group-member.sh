#!/bin/bash
# Cause: the package ski-backup added its user to the group opendkim on both nodes; the group-readable key now counts as
# insecure. mara set the mode that it had (640), and cleaned up.
# Trigger: a restart of signer.
# Down: signer, on both nodes, since the restart.
# Cure: gpasswd -d skibackup opendkim (or make the key private), and clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin signer opendkim
for node in node01 node02; do package $node ski-backup 2.0 : 'useradd -r skibackup; usermod -aG adm,opendkim skibackup'; done
mark cause
package node01 piste-fonts 1.1
bounce signer; nowhere signer
admin node01 'chmod 640 /etc/dkimkeys/winter.private'
retry signer node01; nowhere signer
