#!/bin/bash
# Cause: the package libtaxrate1 was removed from both nodes, but /opt/ledger/bin/ledgerd needs libtaxrate.so.1. It
#   shows at the standby of node01.
# Down: ledger.
# Cure: install libtaxrate1 again on both nodes, and clean up. To end the standby does not help.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/patch-day/services.sh
. "$(dirname "$0")/services.sh"

put both /tmp/rate.c <<<'int rate(void) { return 19; }'
put both /tmp/ledgerd.c <<'C'
#include <stdio.h>
#include <unistd.h>
int rate(void);
int main(void) {
    printf("ledgerd 4.2 ready, rate %d\n", rate());
    fflush(stdout);
    for (;;) pause();
}
C
put both /etc/systemd/system/ledger.service <<'UNIT'
[Unit]
Description=Ledger
[Service]
User=nobody
ExecStart=/opt/ledger/bin/ledgerd
UNIT
package both libtaxrate1 1.4 'mkdir -p usr/lib; gcc -shared -fPIC -Wl,-soname,libtaxrate.so.1 -o usr/lib/libtaxrate.so.1 /tmp/rate.c'
on both 'mkdir -p /opt/ledger/bin; gcc -o /opt/ledger/bin/ledgerd /tmp/ledgerd.c /usr/lib/libtaxrate.so.1; systemctl daemon-reload'
service ledger systemd:ledger

admin both 'dpkg -r libtaxrate1'
standby node01 on
barred ledger node02
