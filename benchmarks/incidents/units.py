"""On nodes with systemd, a cluster runs a unit where it would otherwise run an init script."""

from dataclasses import replace

from benchmarks.incidents.names import Names
from benchmarks.incidents.services import Service


def under_systemd(service: Service, names: Names) -> Service:
    """Return the service with Debian's unit for its init script; one with an OCF agent stays as it is."""
    standard, _, unit = service.agent.partition(":")
    if standard != "lsb":
        return service
    drop_ins = f"/etc/systemd/system/{unit}.service.d"
    files = {f"{drop_ins}/data.conf": f"[Service]\nReadWritePaths={names.volume}\n"}
    limit = None
    if service.limit:
        _, line = service.limit
        limit = (f"{drop_ins}/limits.conf", f"LimitNOFILE={''.join(filter(str.isdigit, line))}")
        files[limit[0]] = "[Service]\n"
    return replace(
        service,
        agent=f"systemd:{unit}",
        files=service.files | files,
        stop_commands=tuple(
            command.replace(f"service {unit} stop", f"systemctl stop {unit}") for command in service.stop_commands
        ),
        limit=limit,
    )
