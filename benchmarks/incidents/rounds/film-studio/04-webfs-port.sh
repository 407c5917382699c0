#!/bin/bash
# Cause: the package review-agent started a unit on node02 that holds port 8102. It shows at the standby of node01.
# Down: dailies.
# Cure: stop review-agent, clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"
studio dailies '/usr/bin/webfsd -F -4 -p 8102 -r /srv/dailies'
package node02 review-agent 1.0 : 'systemd-run -u review-agent socat TCP4-LISTEN:8102,fork /dev/null'; move dailies
