#!/bin/bash
# Cause: libhiredis.so.0.14, which gearmand needs, was deleted on node02. dpkg still lists it.
# Down: nothing yet; jobs after a failover.
# Cure: install the library again.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

gearman_folders
on node02 'mv /usr/lib/*/libhiredis.so.0.14 /tmp/'
station jobs 14 gearman-job-server
fails_on_the_spare jobs
