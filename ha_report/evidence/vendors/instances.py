"""Identifies the instance behind a resource: its account, its processes and the commands that control it.

Sources: SAPInstance, SAPDatabase, oracle, oralsnr and db2 of resource-agents; SAPHanaController of SUSE/SAPHanaSR;
SUSE/SAPStartSrv-resourceAgent.
"""

import re
from collections.abc import Mapping
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.changes.earlier_settings import parameters_at

_NOTHING = r"(?!)"
_HANA_PROCESSES = "hdb(?:daemon|nameserver|indexserver)"
_HANA_STOP, _HANA_START = r"\bHDB (?:stop|kill|restart)", r"\bHDB start"


class VendorInstance(NamedTuple):
    """How an instance appears in the system log.  All but the accounts are regular expressions."""

    account: str | None
    processes: str  # as the kernel names them, in at most 15 characters
    stop_command: str
    start_command: str
    unit: str = _NOTHING
    role_command: str = _NOTHING  # changes its role in a replication
    other_accounts: tuple[str | None, ...] = ()

    def is_controlled_by(self, account: str) -> bool:
        """Say whether an account other than root can stop it."""
        return account == self.account or account in self.other_accounts


def sap_names(parameters: Mapping[str, str]) -> dict[str, str]:
    """Return the system ID, the instance and its number, under the names that symptoms use."""
    if match := re.match(
        r"(?P<sap_sid>[A-Z0-9]{3})_(?P<instance>[A-Z]+(?P<number>\d\d))_", parameters.get("InstanceName", "")
    ):
        return match.groupdict()
    names = {"sap_sid": parameters.get("SID"), "number": parameters.get("InstanceNumber")}
    return {name: value for name, value in names.items() if value}


def parameters_then(data: ClusterData, trouble: Trouble) -> Mapping[str, str]:
    """Return the parameters that the resource had when it failed; none if they are not known."""
    return parameters_at(data, trouble.resource, trouble.time_us) or {}


def instance_of(data: ClusterData, trouble: Trouble) -> VendorInstance:
    """Return the instance of a failed resource."""
    parameters = parameters_then(data, trouble)
    if trouble.agent_type == "oracle":
        return _oracle_instance(parameters.get("sid", ""), parameters.get("user", "oracle"))
    if trouble.agent_type == "oralsnr":
        return VendorInstance(
            account=parameters.get("user", "oracle"),
            processes="tnslsnr",
            stop_command=r"\blsnrctl stop\b|\bsrvctl stop listener",
            start_command=r"\blsnrctl start\b|\bsrvctl start listener",
        )
    if trouble.agent_type == "db2":
        return _db2_instance(parameters.get("instance"))
    if trouble.agent_type == "SAPDatabase":
        return _sap_database(parameters)
    return _sap_instance(trouble, sap_names(parameters))


def _oracle_instance(sid: str, account: str) -> VendorInstance:
    return VendorInstance(
        account=account,
        processes=rf"ora_(?:pmon|smon|lgwr|ckpt|dbw\w|mman|psp0|vktm|gen0|dbrm|lreg|clmn)_(?i:{re.escape(sid[:6])})\w*",
        stop_command=r"\bdbshut\b|\bsrvctl stop (?:database|instance)|\bsqlplus\b.*\bshutdown\b",
        start_command=r"\bdbstart\b|\bsrvctl start (?:database|instance)|\bsqlplus\b.*\bstartup\b",
    )


def _db2_instance(account: str | None) -> VendorInstance:
    return VendorInstance(
        account=account,
        processes="db2sysc|db2wdog",
        stop_command=r"\bdb2stop\b|\bdb2_kill\b",
        start_command=r"\bdb2start\b",
        role_command=r"(?i)\b(?:takeover|stop) hadr\b",
    )


def _sap_database(parameters: Mapping[str, str]) -> VendorInstance:
    """Return a database that is controlled both by its own tools and by SAP's."""
    sid, kind = parameters.get("SID", "").lower(), parameters.get("DBTYPE", "").upper()
    administrator = f"{sid}adm" if sid else None
    if kind == "ORA":
        own = _oracle_instance(sid, f"ora{sid}")._replace(other_accounts=("oracle",))
    elif kind == "DB6":
        own = _db2_instance(f"db2{sid}")
    elif kind == "HDB":
        own = VendorInstance(administrator, _HANA_PROCESSES, stop_command=_HANA_STOP, start_command=_HANA_START)
    else:
        own = VendorInstance(administrator, "dataserver", stop_command=_NOTHING, start_command=_NOTHING)
    names_no_other = rf"(?!.* -dbname (?!(?i:{re.escape(sid)})))"
    return own._replace(
        account=parameters.get("DBOSUSER") or own.account,
        other_accounts=(*own.other_accounts, administrator),
        stop_command=rf"{own.stop_command}|\bStopDatabase\b{names_no_other}|\bstopdb\b",
        start_command=rf"{own.start_command}|\bStartDatabase\b{names_no_other}|\bstartdb\b",
    )


def _sap_instance(trouble: Trouble, names: Mapping[str, str]) -> VendorInstance:
    sid, number = re.escape(names.get("sap_sid", "")), re.escape(names.get("number", ""))
    account = f"{names['sap_sid'].lower()}adm" if sid else None
    if trouble.agent_type == "SAPStartSrv":  # its recurring monitor never fails, so no stop is noticed
        return VendorInstance(account, "sapstartsrv", stop_command=_NOTHING, start_command=_NOTHING)
    call = rf"\bsapcontrol\b(?=.* -nr {number}).* -function "
    stop, start = rf"{call}(?:Stop(?:Wait|System)?|Shutdown|RestartInstance)\b", rf"{call}Start(?:Wait|System)?\b"
    if trouble.agent_type == "SAPInstance":
        linked = rf"\w+\.sap{sid}_{names.get('instance', '')[:3]}\w*"  # sapstart runs each program through such a link
        processes = "|".join((linked, *map(re.escape, processes_found_down(trouble))))
        stop, start = rf"{stop}|\bstopsap\b", rf"{start}|\bstartsap\b"
    else:
        processes = _HANA_PROCESSES
        stop, start = f"{stop}|{_HANA_STOP}", f"{start}|{_HANA_START}"
    return VendorInstance(
        account=account,
        processes=processes,
        stop_command=stop,
        start_command=start,
        unit=f"SAP{sid}_{number}",
        role_command=r"hdbnsutil -sr_(?:takeover|disable|unregister)",
    )


def processes_found_down(trouble: Trouble) -> list[str]:
    """Return the processes that an SAP agent reports as down.  Their order says nothing about which ended first."""
    matches = (re.search(r"(?:SAP instance service|FAIL: process) (\S+) ", event.text) for event in trouble.reports)
    return list(dict.fromkeys(match[1] for match in matches if match))
