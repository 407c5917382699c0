#!/bin/bash
# Cause: an old crash left /var/lib/rota/rota.lock on node02, and rota does not start while it exists. node01 has a
#   live one.
# Down: nothing yet; rota after a failover.
# Cure: remove the file on node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

rota_app
put node02 /var/lib/rota/rota.lock <<<28811
on node02 'chown rota: /var/lib/rota/rota.lock; touch -d "40 days ago" /var/lib/rota/rota.lock'
station rota 17 rota
fails_on_the_spare rota
