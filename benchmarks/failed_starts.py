"""Makes a status or CIB in which every resource has failed to start, or a log with a very long line.

python benchmarks/failed_starts.py status 1000 /tmp/status.xml
"""

import argparse
from pathlib import Path

FAILED_AT = "Mon Nov 23 02:01:35 2026"
LOG = """\
Nov 23 02:01:35 node02 IPaddr2(r_ip)[158]: ERROR: [findif] failed
Nov 23 02:01:35 node02 pacemaker-controld[96]:  notice: Result of start operation for r_ip on node02: error ([findif] failed)
"""


def crm_mon(count):
    """Return the elements of an output of crm_mon in which so many resources failed to start."""
    return [
        '<pacemaker-result api-version="2.25"><summary><current_dc present="true" version="2.1.5" name="node01" with_quorum="true"/>',
        f'<last_update time="{FAILED_AT}"/></summary>',
        '<nodes><node name="node01" id="1" online="true"/><node name="node02" id="2" online="true"/></nodes><resources>',
        *(f'<resource id="r_{n}" resource_agent="ocf::heartbeat:IPaddr2" role="Stopped" managed="true" failed="false"/>'
          for n in range(count)),
        '</resources><node_history><node name="node02">',
        *(f'<resource_history id="r_{n}" fail-count="1000000"><operation_history call="{n}" task="start" rc="1" rc_text="error"'
          f' last-rc-change="{FAILED_AT}" exec-time="56ms"/></resource_history>' for n in range(count)),
        "</node></node_history><failures>",
        *(f'<failure op_key="r_{n}_start_0" node="node02" exitstatus="error" exitreason="[findif] failed" exitcode="1" call="{n}"'
          f' status="complete" last-rc-change="{FAILED_AT}" exec="56" interval="0" task="start"/>' for n in range(count)),
        "</failures></pacemaker-result>",
    ]  # fmt: skip


def cib(count):
    """Return the elements of a CIB with the same failures."""
    return [
        '<cib validate-with="pacemaker-3.9" epoch="7" num_updates="14" admin_epoch="0" have-quorum="1" dc-uuid="1"><configuration>',
        '<crm_config/><nodes><node id="1" uname="node01"/><node id="2" uname="node02"/></nodes><resources>',
        *(f'<primitive id="r_{n}" class="ocf" provider="heartbeat" type="IPaddr2"/>' for n in range(count)),
        '</resources><constraints/></configuration><status><node_state id="2" uname="node02" in_ccm="true" crmd="online" join="member">',
        '<lrm id="2"><lrm_resources>',
        *(f'<lrm_resource id="r_{n}" type="IPaddr2" class="ocf" provider="heartbeat"><lrm_rsc_op id="r_{n}_last_failure_0"'
          f' operation_key="r_{n}_start_0" operation="start" transition-magic="0:1;{n}:3:0:4863814a" exit-reason="[findif] failed"'
          f' on_node="node02" call-id="{n}" rc-code="1" op-status="0" interval="0" last-rc-change="1795399295"/></lrm_resource>'
          for n in range(count)),
        "</lrm_resources></lrm></node_state></status></cib>",
    ]  # fmt: skip


INPUTS = {
    "one-line": lambda count: "".join(crm_mon(count)),
    "status": lambda count: "\n".join(crm_mon(count)),
    "cib": lambda count: "\n".join(cib(count)),
    "long-line": lambda count: f"Nov 23 02:01:20 node02 app[1]: {'x' * (count * 8000)}\n{LOG}",
}


def main():
    """Write one input."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kind", choices=INPUTS)
    parser.add_argument("count", type=int, help="of resources; for a long line, of 8 kB")
    parser.add_argument("path", type=Path)
    given = parser.parse_args()
    given.path.write_text(INPUTS[given.kind](given.count) + "\n")


if __name__ == "__main__":
    main()
