"""An output that quotes a service's configuration or unit masks it as a bundle does, also if the bundle was never masked."""

import re

import pytest

from tests.masking.failed_unit import bundle, outputs
from tests.masking.outputs import run

pytestmark = pytest.mark.bulk

REJECTS = "shop[900]: error: /etc/shop/shop.conf:2: unknown option"


def configuration(lines):
    return f"# ha-report: service-config\n==> /etc/shop/shop.conf\n{lines}\n\n"


@pytest.mark.parametrize(
    ("lines", "quoted"),
    [
        ("port = 80\nother  =\tsunflower!\nmore = sunflower", '"other = ******'),
        ("password: |\n  sunflower", '"******'),
        ("port = 80\nallow sunflower " + "10.0.0.1 " * 60 + "sunflower", '"allow ******'),
    ],
)
def test_the_line_that_a_service_rejects_is_quoted_with_its_mask(tmp_path, lines, quoted):
    source = bundle(tmp_path / "in", [REJECTS], {"node01/service_config.txt": configuration(lines)})
    found = outputs(source, tmp_path / "report")
    assert f"Line 2 of /etc/shop/shop.conf is {quoted}" in " ".join(found["show"].split())
    assert [name for name, text in found.items() if "sunflower" in text] == []
    assert "sunflower" in run("show", "--no-redact", source)


def test_the_command_of_a_unit_is_quoted_with_its_mask(tmp_path):
    unit = (
        "# ha-report: units\nId=shop.service\nLoadState=loaded\nFragmentPath=/etc/systemd/system/shop.service\n\n"
        "==> /etc/systemd/system/shop.service\n[Service]\nExecStartPre=/opt/shop/check sunflower \\\n  -x sunflower\n"
        "ExecStart=/opt/shop/shopd sunflower\n"
    )
    messages = [
        "systemd[1]: shop.service: Control process exited, code=exited, status=1/FAILURE",
        "systemd[1]: shop.service: Failed with result 'exit-code'.",
    ]
    source = bundle(tmp_path / "in", messages, {"node01/units.txt": unit})
    assert "sunflower" in run("show", "--no-redact", source)
    assert [name for name, text in outputs(source, tmp_path / "report").items() if "sunflower" in text] == []


@pytest.mark.parametrize(
    ("own", "other", "differs"),
    [
        ("sunflower", "tangerine", True),
        ("sunflower", "sunflower", False),
        ("******~abcd1", "******~wxyz2", False),  # of two runs, so it is not known
    ],
)
def test_a_redacted_bundle_still_shows_whether_the_nodes_have_one_password(tmp_path, own, other, differs):
    values = {"node01": own, "node02": other}
    files = {f"{node}/service_config.txt": configuration(f"password = {value}") for node, value in values.items()}
    run("redact", bundle(tmp_path / "in", [], files), tmp_path / "out")
    shown = " ".join(run("show", tmp_path / "out").split())
    assert bool(re.search(r"/etc/shop/shop.conf\S* has “password = \*{6}\S*; on node02", shown)) == differs
    assert "sunflower" not in shown


@pytest.mark.parametrize(
    "error",
    [
        ">>> 'requirepas sunflower'",
        ">>> 'masterauht \"a sunflower\"'",
        "parsing [/etc/shop/shop.cfg:9] : error in 'stats auth ops:sunflower'",
        'unknown setting "db_pasword = sunflower" in /etc/shop/shop.conf:3',
        "can't parse line 4: `auth_pas sunflower'.",
        "/etc/shop/shop.yml:2: unexpected 'salt: sunflower'",
        "FATAL: Bungled /etc/shop/shop.conf line 9: cachemgr_paswd sunflower all",
    ],
)
def test_a_secret_in_a_rejected_line_is_masked_without_the_file(tmp_path, error):
    source = bundle(tmp_path / "in", [f"shop[900]: error: {error}"], {})
    assert "sunflower" in run("show", "--all", "--no-redact", source)
    run("redact", source, tmp_path / "out")
    found = outputs(source, tmp_path / "report") | {"log": (tmp_path / "out/node01/journal.log").read_text()}
    assert [name for name, text in found.items() if "sunflower" in text] == []


@pytest.mark.parametrize(
    "error",
    [
        ">>> 'maxmemory 2gigs'",
        "parsing [/etc/shop/shop.cfg:9] : 'stats auth' needs a 'user' in section 'sunflower'",
        'line 3: cannot use "ssl_key /etc/ssl/shop.key"',
        'line 3: the server said "authentication failed"',
        "line 3: error in 'password_encryption sunflower'",
    ],
)
def test_a_rejected_line_without_a_secret_stays(tmp_path, error):
    run("redact", bundle(tmp_path / "in", [f"shop[900]: {error}"], {}), tmp_path / "out")
    assert error in (tmp_path / "out/node01/journal.log").read_text()
