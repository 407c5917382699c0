"""Logs in unusual places are found, and private ones are left alone."""

import subprocess

import pytest

from tests.collectors.collecting import ALL_SHELLS

pytestmark = [pytest.mark.bulk, pytest.mark.parametrize("shell", ALL_SHELLS)]

SYSLOG_NG = """@version: 3.38
source s { file("/in"); };
filter f_ha{facility(local4,local5);};
filter f_rest { not facility(daemon, kern); };
destination d_ha { file("/ha" owner(root)); }; destination d_rest { file("/rest"); };
# log { filter(f_ha); destination(d_rest); };
log { source(s); filter(f_rest); destination(d_rest); };
log { source(s); filter(f_ha);
      destination(d_ha); };
log { filter { program("^pacemaker"); }; destination { file("/inline"); }; };
log { filter { facility(local2); }; destination { file("/sudo.log"); }; };
"""


def test_syslog_ng_s_files_for_the_cluster_are_found(node, shell):
    assert node.sh(f"syslog_ng_files {node.write('conf', SYSLOG_NG)}", shell).split() == ["/ha", "/inline"]


def test_an_exported_setting_names_a_log(node, shell):
    settings = node.write("conf", '# export PCMK_logfile=/no\nexport PCMK_logfile="/srv/p.log" # moved\n')
    assert node.sh(f"log_settings {settings}", shell) == "/srv/p.log\n"


@pytest.mark.parametrize(
    "line",
    [
        "Nov  3 01:02:03 red7 pacemaker-controld[5]: notice: x\n",
        "<29>1 2026-11-03T01:02:03.250118+08:00 red7 pacemaker-controld 5 - -  notice: x\n",
    ],
    ids=["traditional", "rfc5424"],
)
def test_a_file_that_syslog_writes_is_a_log_if_it_has_lines_of_this_node_s_cluster(node, shell, line):
    texts = dict.fromkeys(["events", "secure", "known", "input"], line)
    texts |= {"peer": line.replace("red7", "blue"), "shop": f"Nov  3 01:02:03 red7 shop: {line}"}
    for name, text in texts.items():
        node.write(name, text)
    script = "#!/bin/sh\nexec 3>>events 4>>secure 5>>known 6<input 7>>peer 8>>shop; echo; read -r _\n"
    daemon = node.write("rsyslogd", script, 0o755)
    with subprocess.Popen([daemon], cwd=node.root, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        process.stdout.readline()
        said = node.sh(f"this_node=red7; logs_in_use {node.root}/known | grep -F {node.root}/", shell)
    assert said == "/events\n"
