"""How the recorder is started, and whether it runs."""

import sys
import time
from pathlib import Path

from ha_report.files.recorder_format import UNIT

UNIT_FILE = Path("/etc/systemd/system") / UNIT
# No setting here gives it a mount namespace, as ProtectSystem would: that can keep a file system or a DRBD device busy
# after the cluster has unmounted it.  CAP_SYS_PTRACE opens /proc/PID of other users; the filter forbids attaching.
# node.sh adds ExecStart and, where it is safe, CPUQuota.
UNIT_TEXT = """\
[Unit]
Description=ha-report recorder

[Install]
WantedBy=multi-user.target

[Service]
Restart=on-failure
RestartSec=30
TimeoutStopSec=5
UMask=0077
MemoryMax=64M
MemorySwapMax=0
TasksMax=32
LimitCORE=0
NoNewPrivileges=yes
CapabilityBoundingSet=CAP_SYS_PTRACE CAP_DAC_READ_SEARCH
RestrictAddressFamilies=AF_UNIX AF_NETLINK
RestrictNamespaces=yes
RestrictRealtime=yes
DevicePolicy=closed
SystemCallArchitectures=native
SystemCallErrorNumber=EPERM
SystemCallFilter=~ptrace process_vm_readv process_vm_writev @debug @mount @module @reboot @swap @clock @raw-io"""
_START = "import sys; sys.path.append(sys.argv[1]); from collectors.recorder.service import main; main(sys.argv[2])"
_SILENT_S = 30


def recorder_command(folder: Path) -> list[str]:
    """Return the command of a bare interpreter that records, in a third of the memory that ha-report itself takes."""
    return [sys.executable, "-I", "-S", "-B", "-c", _START, str(Path(__file__).parents[2]), str(folder)]


def recorder_state(folder: Path) -> str:
    """Return a sentence on whether the recorder runs on this node."""
    try:
        files = sorted(folder.iterdir()) if folder.exists() else []
    except PermissionError:
        return "Only root can see whether the recorder is running."
    if files and time.time() - files[-1].stat().st_mtime < _SILENT_S and b"Z stop " not in files[-1].read_bytes()[-40:]:
        return f"The recorder is running. Its records are in {folder}."
    if UNIT_FILE.exists():
        return f"The recorder is installed, but is not recording. Check the free space in {folder}, and run: systemctl status {UNIT}"
    return "The recorder is off. To record what slow operations wait for, run: ha-report watch on --record"
