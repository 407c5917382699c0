#!/bin/bash
# Cause: none: a standby and a package update.
# Down: nothing.
# Cure: none.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"
studio scripts '/usr/bin/svnserve -d --foreground -r /srv/scripts'
standby node01 on; package node01 studio-fonts 2.0; running scripts node02; standby node01 off; settle
