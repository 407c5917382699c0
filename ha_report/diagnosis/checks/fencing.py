"""Checks of fencing."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import turn_on_fencing
from ha_report.diagnosis.checks.verdicts import PASSED, Fault, Lacks, Verdicts
from ha_report.incident.configuration_lookups import fencing_option, properties_of, property_source
from ha_report.incident.nodes.fence_devices import fencing_is_off

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


def _fencing_enabled(incident: Incident) -> Verdicts:
    name, value = fencing_option(incident, "enabled")
    if not properties_of(incident):
        yield Lacks("cib.xml")
    elif fencing_is_off(incident):
        yield Fault("off", [property_source(incident, name)], turn_on_fencing(incident), setting=f"{name}={value}")
    else:
        yield PASSED


CHECKS = {"fencing-enabled": _fencing_enabled}
