#!/bin/bash
# Cause: none: maintenance mode and a restart by hand.
# Down: nothing.
# Cure: none.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"
studio stills '/usr/bin/webfsd -F -4 -p 8101 -r /srv/stills'
admin node01 'crm_attribute -n maintenance-mode -v true'; settle
admin node01 'systemctl restart stills'; admin node01 'crm_attribute -n maintenance-mode -D'; settle
