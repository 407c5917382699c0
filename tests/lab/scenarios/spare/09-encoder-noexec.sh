#!/bin/bash
# Cause: /opt/encoder is mounted noexec on node02 (203/EXEC).
# Down: nothing yet; encoder after a failover.
# Cure: mount -o remount,bind,exec /opt/encoder on node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

app encoder 7109
on both 'mount --bind /opt/encoder /opt/encoder'
on node02 'mount -o remount,bind,noexec /opt/encoder'
station encoder 19 encoder
fails_on_the_spare encoder
