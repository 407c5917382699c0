#!/bin/bash
# Cause: node02 has DefaultLimitNOFILE=1024 in /etc/systemd/system.conf.d, and relay needs 4096. The units are the
#   same.
# Down: nothing yet; relay after a failover.
# Cure: set LimitNOFILE, or remove the file.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

app relay 7112 'import resource; n = int(c["max_open_files"]); resource.setrlimit(resource.RLIMIT_NOFILE, (n, n))'
setting relay 'max_open_files = 4096'
put node02 /etc/systemd/system.conf.d/50-baseline.conf <<<$'[Manager]\nDefaultLimitNOFILE=1024'
on node02 'systemctl daemon-reexec'
station relay 22 relay
fails_on_the_spare relay
