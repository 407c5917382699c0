"""Writes made-up scheduler inputs of a cluster with two nodes, as Pacemaker lays them out."""

import bz2

BEGIN_S = 1_777_000_000
ONLINE = 'in_ccm="true" crmd="online" join="member" expected="member"'
FENCE_DEVICE = '<primitive id="fence" class="stonith" type="fence_xvm"/>\n'


def primitive(name, inner=""):
    return f'<primitive id="{name}" class="ocf" provider="heartbeat" type="Dummy">\n{inner}</primitive>\n'


def meta(owner, name, value, rule=""):
    pair = f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>\n'
    return f'<meta_attributes id="{owner}-meta">\n{rule}{pair}</meta_attributes>\n'


def history(name, operation="start", call=5, rc=0, expected=0, status=0):
    """Return an `lrm_resource` with one result; a later `call` is also later in time."""
    kind = "last_0" if rc == expected else "last_failure_0"
    return (
        f'<lrm_resource id="{name}" class="ocf" provider="heartbeat" type="Dummy">\n'
        f'<lrm_rsc_op id="{name}_{kind}" operation_key="{name}_{operation}_0" operation="{operation}" '
        f'transition-key="1:{call}:{expected}:abc" call-id="{call}" rc-code="{rc}" op-status="{status}" interval="0" '
        f'last-rc-change="{BEGIN_S + call}" exec-time="20"/>\n</lrm_resource>\n'
    )


def node(name, *histories, state=ONLINE, attributes=()):
    pairs = "".join(f'<nvpair id="{name}-{key}" name="{key}" value="{value}"/>\n' for key, value in attributes)
    return (
        f'<node_state id="{name}" uname="{name}" {state}>\n<transient_attributes id="{name}">\n'
        f'<instance_attributes id="status-{name}">\n{pairs}</instance_attributes>\n</transient_attributes>\n'
        f'<lrm id="{name}">\n<lrm_resources>\n{"".join(histories)}</lrm_resources>\n</lrm>\n</node_state>\n'
    )


def scheduler_input(resources, *nodes, after_s=1000):
    return (
        f'<cib crm_feature_set="3.16.1" epoch="3" have-quorum="1" dc-uuid="red" execution-date="{BEGIN_S + after_s}">\n'
        '<configuration>\n<crm_config/>\n<nodes>\n<node id="red" uname="red"/>\n<node id="blue" uname="blue"/>\n</nodes>\n'
        f"<resources>\n{resources}</resources>\n<constraints/>\n</configuration>\n<status>\n{''.join(nodes)}</status>\n</cib>\n"
    ).encode()


def write_inputs(folder, texts):
    """Save `texts` in `folder` as pe-input-1.bz2 and so on, and return the folder."""
    folder.mkdir(parents=True, exist_ok=True)
    for number, text in enumerate(texts, 1):
        (folder / f"pe-input-{number}.bz2").write_bytes(bz2.compress(text))
    return folder
