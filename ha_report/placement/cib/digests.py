"""Whether the parameters of a resource changed since an operation failed, after which the failure no longer counts.

A result in a node's history has an MD5 sum of the parameters that the operation got.
Source: Pacemaker's lib/pengine/pe_digest.c and lib/common/digest.c.
"""

from collections.abc import Mapping
lazy import hashlib

from ha_report.cluster.config.cib_tree import Element
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import CHANGED_PARAMETERS, MASKED, REPLACED_DIGEST_PREFIX
from ha_report.placement.cib.elements import add_settings
from ha_report.placement.cib.operations import configured_operation, interval_of
from ha_report.placement.cib.resources import parameters_on
from ha_report.placement.cib.rules import RuleInput
from ha_report.placement.cib.values import ATTRIBUTE_ESCAPES, milliseconds
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Resource

_NAMES_NOT_IN_DIGEST = ("id", "crm_feature_set", "op-digest", "on_node", "on_node_uuid", "pcmk_external_ip")
_MASKED_VALUE = lazy_compile(r"\*+|[<(\[]\w+[>)\]]")  # a secret that the collector took out
_DEFAULT_TIMEOUT_MS = 20_000


def parameters_changed_since(cluster: ClusterModel, resource: Resource, node: Node, entry: Element) -> bool:
    """Return whether an operation would get other parameters now than it had."""
    if CHANGED_PARAMETERS in entry.attrib:
        return True
    parameters = digest_parameters(cluster, resource, node, entry.attrib["operation"], interval_of(entry))
    if has_mask(parameters):
        return _public_parameters_changed(parameters, entry)
    restart_digest, full_digest = _real_digest(entry, "op-restart-digest"), _real_digest(entry, "op-digest")
    if restart_digest is not None:
        restart_names = entry.attrib.get("op-force-restart")
        names = parameters if restart_names is None else restart_names.split(" ")
        if digest_of({name: value for name, value in parameters.items() if name in names}) != restart_digest:
            return True
    if full_digest is None:
        return "op-digest" in entry.attrib and _public_parameters_changed(parameters, entry)
    return digest_of(parameters) != full_digest


def has_mask(parameters: Mapping[str, str]) -> bool:
    """Return whether a value is masked, as a whole or in part."""
    return any(_MASKED_VALUE.fullmatch(value) or MASKED.search(value) for value in parameters.values())


def _real_digest(entry: Element, name: str) -> str | None:
    """Return a digest of a result; None if it has none, or if masking has replaced it."""
    digest = entry.attrib.get(name)
    return None if digest is None or digest.startswith(REPLACED_DIGEST_PREFIX) else digest


def _public_parameters_changed(parameters: Mapping[str, str], entry: Element) -> bool:
    """Return whether the non-secret parameters changed; used when the secret ones, or their digest, are masked."""
    secrets, recorded_digest = (
        entry.attrib.get("op-secure-params", "").split(" "),
        _real_digest(entry, "op-secure-digest"),
    )
    public_parameters = {name: value for name, value in parameters.items() if name not in secrets}
    if recorded_digest is None or has_mask(public_parameters):
        return False
    without_timeout = {
        name: value for name, value in public_parameters.items() if name != "CRM_meta_timeout"
    }  # before 2.1.5
    return recorded_digest not in (digest_of(public_parameters), digest_of(without_timeout))


def digest_parameters(
    cluster: ClusterModel, resource: Resource, node: Node, task: str, interval_ms: int
) -> dict[str, str]:
    """Return the parameters that the digest of an operation covers."""
    rule_input = RuleInput(cluster.now, node.attributes, agent=resource.agent, operation=task, interval_ms=interval_ms)
    parameters = parameters_on(cluster, resource, node)
    operation = configured_operation(resource, task, interval_ms)
    operation_parameters: dict[str, str] = {}
    add_settings(operation_parameters, operation, "instance_attributes", cluster.document, rule_input)
    parameters = {
        name: value for name, value in (parameters | operation_parameters).items() if name not in _NAMES_NOT_IN_DIGEST
    }
    parameters = {name: value for name, value in parameters.items() if not name.startswith("CRM_meta_")}
    if interval_ms:
        parameters["CRM_meta_timeout"] = str(_timeout_ms(cluster, operation, rule_input))
    return parameters


def _timeout_ms(cluster: ClusterModel, operation: Element | None, rule_input: RuleInput) -> int:
    meta = dict(operation.attrib) if operation is not None else {}
    add_settings(meta, operation, "meta_attributes", cluster.document, rule_input)
    defaults = cluster.document.section("configuration", "op_defaults")
    add_settings(meta, defaults, "meta_attributes", cluster.document, rule_input)
    if "timeout" in meta:
        return milliseconds(meta.get("timeout"))
    return milliseconds(cluster.options.get("default-action-timeout")) or _DEFAULT_TIMEOUT_MS  # before 2.0


def digest_of(parameters: Mapping[str, str], escapes: Mapping[int, str] = ATTRIBUTE_ESCAPES) -> str:
    """Return Pacemaker's sum of some parameters."""
    pairs = "".join(f' {name}="{parameters[name].translate(escapes)}"' for name in sorted(parameters))
    return hashlib.md5(f" <parameters{pairs}/>\n".encode(), usedforsecurity=False).hexdigest()
