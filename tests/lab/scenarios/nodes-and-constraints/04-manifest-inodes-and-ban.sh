#!/bin/bash
# Cause: /var/spool/manifest on node01 has no free inode (it has free blocks), as small .ack files piled up. The
# service dies and cannot start there. A forgotten ban (cli-ban-g_manifest-on-node02) keeps it off node02.
# Down: manifest, the in-house passenger list service.
# Cure: delete the .ack files and clean up; clear the ban.
# Packages: none.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

put both /usr/local/bin/manifestd 755 <<'END'
#!/usr/bin/python3
import os, sys, time
while True:
    with open("/var/spool/manifest/current.tmp", "w") as f:
        f.write("sailing 14\n")
    os.replace("/var/spool/manifest/current.tmp", "/var/spool/manifest/current")
    if "--once" in sys.argv:
        break
    time.sleep(2)
END
put both /etc/systemd/system/manifest.service <<'END'
[Unit]
Description=Passenger manifests
[Service]
ExecStartPre=/usr/local/bin/manifestd --once
ExecStart=/usr/local/bin/manifestd
END
on both 'mkdir -p /var/spool/manifest; mount -t tmpfs -o size=64m,nr_inodes=500 spool /var/spool/manifest
    systemctl daemon-reload'
service manifest systemd:manifest
admin node01 'crm_resource --ban -r g_manifest -N node02'
sleep 8
on node01 'touch /var/spool/manifest/msg-{1..600}.ack 2>/dev/null'
banned manifest node01
