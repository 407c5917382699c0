"""Keeps one lab up at a time, and uses it again for the next scenario of its site."""

import os
from contextlib import suppress
from pathlib import Path

from tests.lab.plans.cluster import Cluster
from tests.lab.plans.scenario import Scenario
from tests.lab.truth.lab import LabBroke


class Labs:
    def __init__(self) -> None:
        self.latest: tuple[Scenario, Cluster] | None = None

    def staged(self, scenario: Scenario) -> Cluster:
        """Return a cluster in which the scenario's failure has happened."""
        if self.latest and self.latest[0].site is scenario.site and scenario.site.reset:
            previous, cluster = self.latest
            with suppress(LabBroke):  # a plan may have left anything behind; then a new lab is needed
                previous.repair(cluster)
                scenario.site.reset(cluster)
                self.latest = scenario, cluster
                scenario.stage(cluster)
                return cluster
        self.close()
        cluster = Cluster(scenario.site.script, Path(f"/run/halab-plans-{os.getpid()}"), scenario.site.settle_s)
        self.latest = scenario, cluster
        scenario.site.up(cluster)
        scenario.stage(cluster)
        return cluster

    def close(self) -> None:
        if self.latest:
            self.latest[1].lab("down")
        self.latest = None
