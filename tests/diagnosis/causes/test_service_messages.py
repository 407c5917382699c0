"""Services of systemd have no agent that gives a reason: what they and systemd write to the system log explains a failure."""

import pytest

from tests.support.cluster_data import diagnosed

RESULT = "Nov 23 02:01:36 node01 pacemaker-controld[94]:  notice: Result of start operation for r_web on node01: error"
NO_ADDRESS = (
    "[ALERT] (2158) : Starting frontend shop: cannot bind socket (Cannot assign requested address) [192.0.2.10:443]"
)
WORDS = {
    (
        "nginx",
        "nginx[2158]: nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)",
    ): "nginx-port-taken",
    ("nginx", 'nginx[2158]: nginx: [emerg] unknown directive "a" in /etc/nginx/nginx.conf:7'): "nginx-config-error",
    ("haproxy", f"haproxy[2158]: {NO_ADDRESS}"): "haproxy-no-address",
    ("app", "app[2158]: open /srv/app/data: Permission denied"): "agent-permission",
    ("app", "systemd[1]: app.service: Failed with result 'exit-code'."): "service-job-failed",
}


def symptom_of(folder, unit, line, result=RESULT):
    (folder / "node01").mkdir()
    (folder / "node01/crm_configure.txt").write_text(f"node 1: node01\nprimitive r_web systemd:{unit}\n")
    exited = f"Nov 23 02:01:34 node01 systemd[1]: {unit}.service: Main process exited, code=exited, status=1/FAILURE"
    (folder / "node01/messages").write_text(f"Nov 23 02:01:34 node01 {line}\n{exited}\n{result}\n")
    return next((finding.symptom for finding in diagnosed(folder) if finding.symptom), None)


@pytest.mark.parametrize("case", WORDS, ids=WORDS.get)
def test_the_words_of_a_service_explain_why_it_did_not_start(case, tmp_path):
    assert symptom_of(tmp_path, *case) == WORDS[case]


def test_the_words_of_another_service_do_not(tmp_path):
    assert symptom_of(tmp_path, "app", "nginx[2158]: open /srv/app/data: Permission denied") == "service-job-failed"


def test_they_explain_nothing_when_it_started(tmp_path):
    [case, *_] = WORDS
    assert symptom_of(tmp_path, *case, result=RESULT.replace("error", "ok")) is None


@pytest.mark.parametrize(
    ("message", "path"),
    [
        ('could not open file "spool/0E": Permission denied', "spool/0E"),
        ("open ./spool/0E: No such file or directory", "./spool/0E"),
        ("cannot open file=/srv/spool/0E: Permission denied", "/srv/spool/0E"),
        ("open(/srv/spool/0E): Permission denied", "/srv/spool/0E"),
    ],
)
def test_a_path_stays_as_relative_or_absolute_as_it_was_logged(tmp_path, message, path):
    symptom_of(tmp_path, "app", f"app[2158]: {message}")
    finding = diagnosed(tmp_path)[0]
    assert {word for line in finding.remedy for word in line.rstrip(".").split() if word.endswith("0E")} == {path}
    assert (f"$ namei -l {path}" in finding.remedy) == path.startswith("/")
