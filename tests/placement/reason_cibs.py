"""A CIB for each reason that can keep a resource from a node."""

from tests.placement.cibs import (
    FENCE_DEVICE,
    JOINING,
    LOST,
    OFFLINE,
    ONLINE,
    cib,
    history,
    operation,
    primitive,
    settings,
    state,
)

APP_AND_DB = primitive("app") + primitive("db", target_role="Stopped")
GROUP = f'<group id="g">{primitive("ip")}{primitive("app")}</group>'
REASONS = {
    "disabled": cib(primitive("app", target_role="Stopped")),
    "unmanaged": cib(primitive("app", is_managed="false")),
    "resource-maintenance": cib(primitive("app", maintenance="true")),
    "maintenance-mode": cib(maintenance_mode="true"),
    "stop-all": cib(stop_all_resources="true"),
    "no-fence-device": cib(stonith_enabled="true"),
    "no-quorum": cib(quorum="0"),
    "node-offline": cib(states=[state("node02", OFFLINE)]),
    "node-lost": cib(primitive("app") + FENCE_DEVICE, states=[state("node02", LOST)], stonith_enabled="true"),
    "node-pending": cib(primitive("app") + FENCE_DEVICE, states=[state("node02", JOINING)], stonith_enabled="true"),
    "node-standby": cib(standby="node02"),
    "node-maintenance": cib(states=[state("node02", maintenance="true")]),
    "node-shutdown": cib(states=[state("node02", shutdown="1795435200")]),
    "location": cib(constraints='<rsc_location id="l" rsc="app" node="node02" score="-INFINITY"/>'),
    "left-by-move": cib(constraints='<rsc_location id="cli-ban-app" rsc="app" node="node02" score="-INFINITY"/>'),
    "discovery": cib(
        constraints='<rsc_location id="l" rsc="app" node="node01" score="1" resource-discovery="exclusive"/>'
    ),
    "opt-in": cib(constraints='<rsc_location id="l" rsc="app" node="node01" score="1"/>', symmetric_cluster="false"),
    "health": cib(states=[state("node02", **{"#health-disk": "red"})], node_health_strategy="migrate-on-red"),
    "ticket": cib(constraints='<rsc_ticket id="t" rsc="app" ticket="siteA"/>'),
    "fail-count": cib(
        primitive("app", migration_threshold="2"), states=[state("node02", **{"fail-count-app#start_0": "2"})]
    ),
    "hard-error": cib(
        states=[
            state(
                "node02",
                ONLINE,
                history("app", operation("app", "start", rc=2, status=4), operation("app", "stop", call=2)),
            )
        ]
    ),
    "probe-failed": cib(states=[state("node02", ONLINE, history("app", operation("app", "monitor", rc=5, status=4, expected=7)))]),
    "capacity": cib(primitive("app", settings({"cpu": "4"}, "utilization")), placement_strategy="utilization"),
    "colocation": cib(APP_AND_DB, '<rsc_colocation id="with-db" rsc="app" with-rsc="db" score="INFINITY"/>'),
    "anti-colocation": cib(
        primitive("app") + primitive("db"),
        '<rsc_colocation id="apart" rsc="app" with-rsc="db" score="-INFINITY"/>'
        '<rsc_location id="l" rsc="db" node="node02" score="INFINITY"/>',
    ),
    "waits-order": cib(APP_AND_DB, '<rsc_order id="db-first" first="db" then="app"/>'),
    "waits-group": cib(f'<group id="g">{primitive("ip", target_role="Stopped")}{primitive("app")}</group>'),
    "with-group": cib(GROUP, '<rsc_location id="l" rsc="g" node="node01" score="5"/>'),
}  # fmt: skip
