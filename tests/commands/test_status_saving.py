"""`status --save`."""

import errno
import json
import tarfile
from functools import partial
from pathlib import Path

import pytest

from collectors.archives import pack
from tests.commands import fake_node

PLANTED = "Tr0ub4dor-and-3"
WITH_SECRET = f"""type="Dummy"><instance_attributes id="a"><nvpair id="b" name="password" value="{PLANTED}"/>
</instance_attributes></primitive><primitive id="idle" class="ocf" provider="heartbeat" type="Dummy">
<meta_attributes id="c"><nvpair id="d" name="target-role" value="Stopped"/></meta_attributes></primitive>"""


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.setattr(fake_node, "CIB", fake_node.CIB.replace('type="Dummy"/>', WITH_SECRET))
    return fake_node.fake_node(tmp_path, monkeypatch)


@pytest.fixture
def save(run):
    return partial(run, "status", "--save")


def files_in(archive):
    with tarfile.open(archive) as tar:
        return {Path(member.name).name: tar.extractfile(member).read() for member in tar if member.isfile()}


@pytest.mark.parametrize("name", ["now.tar.gz", "now.tar.xz", "now.tar", "now"])
def test_a_healthy_cluster_is_saved_as_its_masked_cib(run, save, name):
    result = save(name)
    assert (result.exit_code, result.stderr) == (0, "")
    assert f"Saved as {name}." in result.stdout
    assert not Path("sent").exists()
    assert Path(name).stat().st_mode & 0o777 == 0o600
    files = files_in(name)
    assert files.keys() == {"manifest.json", "description.txt", "cib.xml"}
    assert PLANTED.encode() not in b"".join(files.values())
    assert "logs" in json.loads(files["manifest.json"])["not_examined"]["items"]
    assert run("show", name).exit_code == 0


def test_without_ssh_the_cib_is_saved_with_its_failure(run, save):
    assert save("now.tgz", rc=1).exit_code == 3
    assert "web could not start" in run("show", "now.tgz").stdout


@pytest.mark.long
def test_the_collected_files_are_saved_and_give_the_same_headline(run, save):
    Path("ssh").write_text('#!/bin/sh\nfor command; do :; done\nexec sh -c "$command"\n')
    then = json.loads(save("now.tgz", "--from-node", "red", "--format", "json", rc=1).stdout)
    files = files_in("now.tgz")
    assert "paths.txt" in files
    assert PLANTED.encode() not in b"".join(files.values())
    not_examined = json.loads(files["manifest.json"])["not_examined"]["items"]
    assert "crm_simulate.txt" in not_examined
    assert "logs" not in not_examined
    assert json.loads(run("show", "now.tgz", "--format", "json").stdout)["headline"] == then["headline"]


@pytest.mark.parametrize(("name", "exit_code"), [("old", 1), ("tmp", 1), ("link", 2), ("no/file", 1), ("ssh/file", 1)])
def test_an_unfit_name_is_refused_before_the_cluster_is_asked(save, name, exit_code):
    Path("old").write_text("kept")
    Path("link").symlink_to("target")
    result = save(name, rc=1)
    assert (result.exit_code, result.stdout) == (exit_code, "")
    assert Path("old").read_text() == "kept"
    assert not Path("target").exists()


def test_a_file_that_appears_meanwhile_is_kept(save):
    Path("cibadmin").write_text("#!/bin/sh\necho kept >now.tgz\ncat cib.xml\n")
    assert save("now.tgz").exit_code == 3
    assert Path("now.tgz").read_text() == "kept\n"


def test_a_full_disk_costs_the_bundle_but_not_the_report(save, monkeypatch):
    def fail(*_):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(pack, "_add_paths", fail)
    result = save("now.tgz")
    assert result.exit_code == 3
    assert "1 of 1 node" in result.stdout
    assert "Saved" not in result.stdout
    assert "now.tgz could not be written: No space left on device" in result.stderr
    assert not Path("now.tgz").exists()


@pytest.mark.long
@pytest.mark.parametrize("rc", [0, 1], ids=["the CIB alone", "collected"])
def test_the_secrets_of_the_site_are_masked_in_what_is_saved(tmp_path, monkeypatch, rc):
    cib = fake_node.CIB.replace('type="Dummy"/>', WITH_SECRET.replace("password", "site_unlock"))
    monkeypatch.setattr(fake_node, "CIB", cib)
    run = fake_node.fake_node(tmp_path, monkeypatch)
    Path("ssh").write_text('#!/bin/sh\nfor command; do :; done\nexec sh -c "$command"\n')
    result = run("status", "--save", "now.tgz", "--from-node", "red", "--all", "-p", "site_unlock", rc=rc)
    files = files_in("now.tgz")
    assert b"site_unlock" in files["cib.xml"]
    assert PLANTED.encode() not in b"".join([result.output.encode(), *files.values()])
    assert json.loads(files["manifest.json"])["asked"]["secrets"] == ["site_unlock"]
