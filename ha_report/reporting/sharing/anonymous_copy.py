"""Writes the copy without secrets and names, as `redact --anonymize` does, with all that the diagnosis knows of them."""

import re
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path

from collectors.redaction.check.finished_files import FinalCheck
from collectors.redaction.check.finished_page import check_page
from collectors.redaction.check.searches import SecretSearch
from collectors.redaction.clean_bundle import RECORD, BundleCleaner
from collectors.redaction.hidden_words import HiddenWords
from collectors.redaction.mask_file import Redactor
from collectors.redaction.mask_texts import is_secret, learn_setting
from collectors.redaction.originals import original_secrets
from collectors.redaction.pseudonyms import Pseudonyms
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations, configured_resources, known_nodes, parents_of
from ha_report.cluster.model.core import base_name
from ha_report.masking.names import learn_names
from ha_report.masking.text_fields import encoded
from ha_report.reporting.sharing.chosen_files import SharedFile
from ha_report.reporting.sharing.name_order import keep_order_of_nodes

_STOCK_AGENT = r"ocf:+(?:heartbeat|pacemaker|linbit|suse):.*|(?:systemd|service|lsb):+\w+"
# Words in the names of stock fence agents.  Those of a site's own agents get the pseudonym.
_FENCED_PLATFORMS = set(
    "aliyun azure cisco compute kubevirt openstack powervs rhevm scsi vbox vcloud virsh virt vmware".split()
)


def pseudonyms_for(data: ClusterData, hidden_words: Iterable[str], kept_words: Iterable[str]) -> Pseudonyms:
    """Return pseudonyms for the names in `data`, the cluster's own included, and for `hidden_words`; none for `kept_words`."""
    pseudonyms = Pseudonyms(
        hidden_words=HiddenWords(hidden_words), kept=frozenset(encoded(word.lower()) for word in kept_words)
    )
    learn_names(pseudonyms, data, _parsed_settings(data))
    name = data.cluster.name
    if name and name.lower() not in _words_of_agents(data):
        pseudonyms.learn_cluster(name.encode("utf-8", "replace"))
    return pseudonyms


def redactor_for(data: ClusterData, patterns: Sequence[str]) -> Redactor:
    """Return a redactor that knows the secret parameters that the parsers have found, in whatever syntax."""
    redactor = Redactor(patterns)
    for name, value in _parsed_settings(data):
        if is_secret(name, value):
            learn_setting(redactor, name, value)
    return redactor


def _parsed_settings(data: ClusterData) -> Iterable[tuple[bytes, bytes]]:
    settings = (setting for resource in configured_resources(data) for setting in resource.parameters.items())
    return [(encoded(name), encoded(value)) for name, value in dict.fromkeys(settings)]


def _words_of_agents(data: ClusterData) -> set[str]:
    """Return the words of stock agents and units, which the diagnosis needs: a cluster may be called after its service."""
    agents = [resource.agent for resource in data.resources]
    agents += [resource.agent for configuration in configurations(data) for resource in configuration.resources]
    stock = (agent.lower() for agent in agents if agent and re.fullmatch(_STOCK_AGENT, agent))
    return {*re.split(r"[\W_]+", agent) for agent in stock} | _FENCED_PLATFORMS


def learn_from_originals(cleaner: BundleCleaner, files: Iterable[SharedFile]) -> None:
    """Learn the secrets of the files that are shared as plain text, which lacks the markup that may label them."""
    for file in files:
        if file.original:
            cleaner.learn_secrets(file.original, file.name)


def write_anonymous_copy(
    data: ClusterData, cleaner: BundleCleaner, copy: Path, shortened: Iterable[SharedFile], into: Path
) -> None:
    """Write `copy` into the new directory `into`.

    The lines that the `shortened` files have lost count, too: they may label a secret or a name.
    """

    def order_names() -> None:
        if cleaner.pseudonyms:
            keep_order_of_nodes(data, cleaner.pseudonyms)

    with cleaner.searching_in_parallel():
        for file in shortened:
            cleaner.learn_names(file.text, file.name)
            cleaner.learn_secrets(file.text, file.name)
    cleaner.clean(copy, into, before_writing=order_names)
    cleaner.check.refuse_secrets()
    (into / RECORD).unlink()  # it would be one more file that a report cannot read


def check_reports(cleaner: BundleCleaner, page: Path, *texts: Path) -> list[str]:
    """Let the second reader go over what was made from the checked copy; raises UserError if a secret stays.

    The copy has none of the secrets, so one that consists of mere words is here a part of our own sentences or markup.
    Returns warnings about the real names that the check of the copy has not reported.
    """
    secrets = SecretSearch(
        value for value in original_secrets(cleaner.redactor.known) if not re.fullmatch(rb"[A-Za-z _-]+", value)
    )
    check = FinalCheck()
    check_page(check, page, secrets, cleaner.real_names, texts)
    check.refuse_secrets()
    for word in cleaner.check.staying_names:
        check.staying_names.pop(word, None)
    return list(check.warnings())


def names_that_stay(data: ClusterData, rename: Callable[[str], str]) -> list[str]:
    """Return the names of the cluster, its nodes, resources, groups and clones in `data` that `rename` leaves."""
    resources = [base_name(resource.id) for resource in data.resources]
    resources += dict.fromkeys(resource.id for resource in configured_resources(data) if resource.agent)
    parents = [parent.id for name in resources for parent in parents_of(data, name)]
    parents += [base_name(resource.parent) for resource in data.resources if resource.parent]
    names = [data.cluster.name, *known_nodes(data), *resources, *parents]
    return [name for name in dict.fromkeys(names) if name and rename(name) == name]
