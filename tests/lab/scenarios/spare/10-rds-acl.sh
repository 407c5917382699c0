#!/bin/bash
# Cause: an ACL lets rds read /etc/rds/licence.key. The copy on node02 lost it, and kept root:root 0640.
# Down: nothing yet; rds after a failover.
# Cure: setfacl -m u:rds:r /etc/rds/licence.key on node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

rds_app
on node01 'setfacl -m u:rds:r /etc/rds/licence.key'
station rds 20 rds
fails_on_the_spare rds
