"""The cluster's configuration for a plan, as XML for cibadmin."""

from collections.abc import Mapping

from tests.lab.truth.plan import ADDRESS, HISTORY, REMOTE, Plan

MONITOR_S = 5
WORKER = "class='ocf' provider='site' type='Worker'"


def pairs(owner: str, tag: str, values: Mapping[str, object]) -> str:
    inner = "".join(f"<nvpair id='{owner}-{k}' name='{k}' value='{v}'/>" for k, v in values.items() if v is not None)
    return f"<{tag} id='{owner}-{tag}'>{inner}</{tag}>" if inner else ""


def service(plan: Plan, name: str, agent: str, **parameters: object) -> str:
    policy = plan.policies[name]
    monitor = f"name='monitor' timeout='30s' on-fail='{policy.monitor_on_fail}'"
    operations = f"<op id='{name}-monitor' interval='{MONITOR_S}s' {monitor}/>"
    if name == "db" and plan.promotable:
        operations += f"<op id='{name}-promoted' interval='{MONITOR_S - 1}s' role='Promoted' {monitor}/>"
    operations += f"<op id='{name}-start' name='start' interval='0' timeout='40s'/>"
    operations += f"<op id='{name}-stop' name='stop' interval='0' timeout='40s' on-fail='{policy.stop_on_fail}'/>"
    meta = {"migration-threshold": policy.migration_threshold, "failure-timeout": policy.failure_timeout}
    attributes = pairs(name, "instance_attributes", parameters) + pairs(name, "meta_attributes", meta)
    return f"<primitive id='{name}' {agent}>{attributes}<operations>{operations}</operations></primitive>"


def connection(remote: str) -> str:
    operations = f"<op id='{remote}-monitor' name='monitor' interval='{MONITOR_S}s' timeout='8s'/>"
    operations += f"<op id='{remote}-start' name='start' interval='0' timeout='12s'/>"
    agent = "class='ocf' provider='pacemaker' type='remote'"
    return f"<primitive id='{remote}' {agent}><operations>{operations}</operations></primitive>"


def fence_device(plan: Plan) -> str:
    """Return what is added to the device of `unitlab`: shorter waits."""
    timeout_s = 60 if plan.story == HISTORY else 10  # in a history, the agent may answer only after a boot
    waits = "<nvpair id='fence-delay' name='pcmk_delay_max' value='3s'/>"
    for action in ("reboot", "off"):
        waits += f"<nvpair id='fence-{action}' name='pcmk_{action}_timeout' value='{timeout_s}s'/>"
    return f"<primitive id='fence'><instance_attributes id='fence-parameters'>{waits}</instance_attributes></primitive>"


def resources(plan: Plan) -> str:
    vip = service(plan, "vip", "class='ocf' provider='heartbeat' type='IPaddr2'", ip=ADDRESS, cidr_netmask=24)
    shop = service(plan, "shop", "class='systemd' type='shop'")
    roles = pairs("db-clone", "meta_attributes", {"promotable": "true" if plan.promotable else None})
    clone = f"<clone id='db-clone'>{roles}{service(plan, 'db', WORKER)}</clone>"
    others = fence_device(plan) + "".join(map(connection, plan.remotes))
    return f"<group id='g_shop'>{vip}{shop}</group>{service(plan, 'batch', WORKER)}{clone}{others}"


def options(plan: Plan) -> str:
    # The short dc-deadtime of `unitlab` is for the first start.  A node that boots later needs time to find its DC.
    values = {"stonith-action": plan.fence_action, "stonith-max-attempts": plan.fence_attempts, "dc-deadtime": "10s"}
    inner = "".join(f"<nvpair id='cib-bootstrap-options-{k}' name='{k}' value='{v}'/>" for k, v in values.items())
    return f"<cluster_property_set id='cib-bootstrap-options'>{inner}</cluster_property_set>"


def configuration(plan: Plan) -> str:
    homes = {"g_shop": plan.home} | ({"batch": REMOTE} if plan.remotes else {})
    parts = {
        "crm_config": options(plan),
        "resources": resources(plan),
        "constraints": "".join(
            f"<rsc_location id='{r}-home' rsc='{r}' node='{n}' score='50'/>" for r, n in homes.items()
        ),
        "rsc_defaults": pairs("defaults", "meta_attributes", {"resource-stickiness": plan.stickiness}),
    }
    return "<configuration>" + "".join(f"<{tag}>{inner}</{tag}>" for tag, inner in parts.items()) + "</configuration>"
