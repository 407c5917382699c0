#!/bin/bash
# Cause: none now. A duplicate zone made one reload fail while named kept running; mara removed it, reloaded, and
# restarted dns in good order.
# Trigger: none.
# Down: nothing.
# Cure: none needed.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin dns named
on both 'echo gondola >>/srv/partners/huts.list; systemctl start hut-zones'
admin node01 named-checkconf
admin both 'sed -i s/gondola/gondola-bar/ /srv/partners/huts.list'
admin both 'systemctl start hut-zones'
bounce dns; settle; running dns node01
