#!/bin/bash
# Cause: none. The certificates are renewed properly, and registry moves to node02 for a standby that is ended.
# webcam-upload fails as ever.
# Trigger: none.
# Down: nothing.
# Cure: none needed.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin registry docker-registry
on both 'systemctl start tls-renew'
leave; running registry node02
package node01 piste-fonts 1.1
on node01 'for _ in 1 2 3; do curl -s https://192.168.200.50:5000/v2/; done'
admin node01 'crm_standby -N node01 -v off'
settle; running registry node02
