"""A bundle in which a systemd unit fails, and all outputs for it."""

from tests.masking.outputs import files_in, run

CIB = """<cib epoch="1" num_updates="1" admin_epoch="0"><configuration><nodes><node id="1" uname="node01"/>
<node id="2" uname="node02"/></nodes><resources><primitive id="shop" class="systemd" type="shop"/></resources>
</configuration><status/></cib>"""
LOG = """\
2026-11-23T01:00:00+00:00 node02 pacemaker-controld[9]:  notice: Result of start operation for shop on node02: ok
2026-11-23T02:01:30+00:00 node02 pacemaker-controld[9]:  notice: Result of stop operation for shop on node02: ok
2026-11-23T02:01:35+00:00 node01 pacemaker-controld[9]:  notice: Requesting local execution of start operation for shop on node01
{}2026-11-23T02:01:37+00:00 node01 pacemaker-controld[9]:  notice: Result of start operation for shop on node01: error (failed)
"""


def bundle(folder, messages, files):
    lines = "".join(f"2026-11-23T02:01:36+00:00 node01 {message}\n" for message in messages)
    for name, text in {"node01/cib.xml": CIB, "node01/journal.log": LOG.format(lines), **files}.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    return folder


def outputs(source, report):
    run("analyze", source, "-o", report)
    return files_in(report) | {"show": run("show", source)}
