"""A small sos report."""

import tarfile

from tests.reading.sources import RESULT, read
from tests.support.archives import member, tar_of

TOP = "sosreport-node02-2026-11-23-abcdefg"
LOG = "var/log/pacemaker/pacemaker.log"
DECOY = RESULT.replace("r_ip", "r_decoy")
SOS = {
    "etc/pam.d/" + "long" * 40: DECOY,
    "proc/1/cmdline": DECOY,
    "proc/2/cmdline": DECOY,
    "sos_commands/host/hostname": "node02\n",
    "sos_commands/networking/ip_-o_addr": "2: eth0    inet 192.0.2.2/24 scope global eth0\\       valid_lft forever\n",
    "sys/kernel/notes": DECOY,
    LOG: RESULT,
    "var/log/cloud-init.log": DECOY,
}


def tar_with(files, top=TOP, *more, tar_format=tarfile.PAX_FORMAT):
    members = (member(f"{top}/{name}".lstrip("/"), text.encode(), mtime=1.8e9 + 0.5) for name, text in files.items())
    return tar_of(*members, *more, tar_format=tar_format)


def read_packed(tmp_path, data):
    (tmp_path / "case").write_bytes(data)
    return read(tmp_path / "case")
