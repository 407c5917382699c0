"""A node of another vendor gives the same bundle as Debian's, or the manifest names what it lacks."""

import random
import re
import time
from collections import Counter

import pytest

from tests.collectors.profiles.contents import MARKS
from tests.collectors.profiles.judge import COMPARED_BY_LINE, contents_of, judge
from tests.collectors.profiles.node import running_node
from tests.collectors.profiles.profiles import PROFILES, Profile
from tests.support.sample import Turn, Turns

pytestmark = [pytest.mark.profiles, pytest.mark.long, pytest.mark.xdist_group("profiles")]

IN_CI = ("rhel-8", "sles-15", "rhel-5")
VARIABLES = """LANG=C.UTF-8 USER=root LOGNAME=root SHELL=/bin/bash TERM=xterm MAIL=/var/mail/root SUDO_USER=oncall SUDO_UID=1000
XDG_SESSION_ID=7 XDG_RUNTIME_DIR=/run/user/0 SSH_CLIENT=192.0.2.9 HISTSIZE=1000 TMOUT=900""".split()


@pytest.fixture(scope="module")
def collect(tmp_path_factory):
    now_s = int(time.time())

    def collect(profile):
        folder = tmp_path_factory.mktemp("node")
        with running_node(profile, folder, now_s) as node:
            return node.collect(folder / "bundle", profile.environment)

    return collect


@pytest.fixture(scope="module")
def plain(collect):
    return collect(PROFILES["debian"])


def test_debian_gives_every_marked_line_and_no_gap(plain):
    counts = Counter(kind for kind, _ in contents_of(plain))
    assert {mark: counts[mark] for mark in (*MARKS, "sudo")} == MARKS | {"sudo": 2}
    assert all(counts[name] for name in COMPARED_BY_LINE)
    assert (plain.status, [item["name"] for item in plain.record["items"] if item["gap"]]) == (0, [])


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=() if name in IN_CI else pytest.mark.sweeps) for name in [*PROFILES][1:]]
)
def test_a_profile_loses_nothing_silently(collect, plain, name):
    verdict = judge(collect(PROFILES[name]), plain)
    assert verdict.word == PROFILES[name].verdict, verdict.reasons


def test_only_daemons_have_their_limits_listed(collect):
    """While the limits are read, another item runs programs with the names of daemons."""
    slow = "cp /usr/bin/sleep /run/sbd; wrap pacemakerd '/run/sbd 8'"
    limits = (collect(Profile(slow)).bundle / "node01/limits.txt").read_text()
    assert re.findall(r"(?m)^/proc/\d+ (.*)", limits) == ["pacemakerd"]


@pytest.mark.sweeps
def test_the_judge_sees_a_silent_loss(collect, plain):
    verdict = judge(collect(Profile("rm /var/log/syslog.1")), plain)
    assert verdict.word == "silent"
    assert f"silent: rotated lacks {MARKS['rotated']}, such as '0'" in verdict.reasons


@pytest.mark.parametrize("seed", [pytest.param(seed, marks=Turns(None, Turn(seed, 5)).mark) for seed in range(50)])
def test_bash_4_4_crashes_in_no_environment(collect, plain, seed):
    """Whether a damaged heap shows depends on its layout, and so on the environment."""
    chance = random.Random(seed)  # noqa: S311 - reproducible
    variables = [*chance.sample(VARIABLES, chance.randrange(len(VARIABLES))), f"PADDING={'x' * chance.randrange(4000)}"]
    profile = PROFILES[chance.choice(["rhel-8", "sles-15"])]._replace(environment=" ".join(variables))
    assert judge(collect(profile), plain) == ("same", [])
