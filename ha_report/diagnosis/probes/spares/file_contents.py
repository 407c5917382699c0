"""Finds relevant differences in the content of a spare's files: secrets, certificates, scripts and releases."""

from collections.abc import Iterator

from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.feature_release import feature_release
from ha_report.cluster.nodes.node_lookups import packages_of
from ha_report.cluster.nodes.service_needs import certificates_of
from ha_report.common.phrases import format_date_time
from ha_report.common.time_bounds import is_later
from ha_report.common.translation import Phrase
from ha_report.diagnosis.probes.inquiry import Fault
from ha_report.diagnosis.probes.spares.comparison import SpareComparison
from ha_report.results.step import Step, StepKind

_SYNTAX_RULES = {
    "bracket": Phrase("unbalanced brackets"),
    "quote": Phrase("an unclosed quotation mark"),
    "terminator": Phrase("a line without a semicolon"),
    "assignment": Phrase("a line that assigns nothing"),
}


def content_faults(service: SpareComparison) -> Iterator[Fault]:
    """Yield the faults in the content of the spare's files, without revealing that content."""
    for find in (
        _config_test_faults,
        _syntax_faults,
        _missing_setting_faults,
        _misspelt_setting_faults,
        _different_secret_faults,
        _expired_certificate_faults,
        _crlf_faults,
        _unloaded_module_faults,
        _older_package_faults,
    ):
        yield from find(service)


def _config_test_faults(service: SpareComparison) -> Iterator[Fault]:
    """Report the differing files that pass the service's configuration test only on the active node."""
    for path in filter(service.has_other_settings, service.digests):
        on_spare, on_active = service.spare.config_test(path), service.active.config_test(path)
        if on_spare and on_active and (on_spare.exit_status, on_active.exit_status) == ("1", "0"):
            words = {"path": path, "program": on_spare.program, **service.nodes}
            sentence = Phrase("{path} differs on {node}, and the configuration test of {program} rejects it.", **words)
            step = Step(
                Phrase("Run the configuration test of {program} on {node}, and correct what it reports.", **words)
            )
            needs_storage = any(service.spare.is_provided(need.path) for need in service.paths)
            yield service.fault("other-content", path, sentence, [on_spare.source], step, is_certain=not needs_storage)


def _syntax_faults(service: SpareComparison) -> Iterator[Fault]:
    """Report the files that have a syntax error on the spare, but not on the active node."""
    active_flaws = {need.path: need.broken_rules for need in service.on_active.syntax}
    for need in service.on_spare.syntax:
        path, broken = need.path, need.broken_rules
        flaws = [
            flaw
            for rule, flaw in _SYNTAX_RULES.items()
            if rule in broken and rule not in active_flaws.get(path, broken)
        ]
        if flaws:
            words = {"path": path, "flaw": flaws[0], **service.nodes}
            sentence = Phrase("{path} has {flaw} on {node}, but not on {peer}.", **words)
            step = Step(Phrase("Run the service's own configuration test on {node}.", **words))
            yield service.fault("other-content", path, sentence, [need.source], step, is_certain=False)


def _missing_setting_faults(service: SpareComparison) -> Iterator[Fault]:
    """Report the settings that the service's script looks up, if the spare has the same script and does not set them."""
    settings = {need.path for need in service.on_active.syntax}
    scripts = [need.path for need in service.on_active.paths("program", "module", "names") if need.path not in settings]
    on_spare = {need.name for need in service.on_spare.named("setting")}
    read_on_active = {need.path for need in service.on_active.digests}
    if any(
        path in read_on_active and (path not in service.digests or service.has_other_settings(path)) for path in scripts
    ):
        return
    for need in service.on_active.named("setting"):
        if need.name not in on_spare and service.differs_on_spare(need.origin):
            file = need.origin if need.origin.startswith("/") else Phrase("the unit")
            words = {"name": need.name, "file": file, **service.nodes}
            sentence = Phrase("The service looks up {name}, which {file} sets on {peer}, but not on {node}.", **words)
            yield service.fault(
                "other-setting",
                file,
                sentence,
                [need.source],
                Step(Phrase("Set {name} in {file} on {node}.", **words)),
                is_certain=False,
            )


def _misspelt_setting_faults(service: SpareComparison) -> Iterator[Fault]:
    """Report the files that have the same values under other names, as after an edit that was mistyped on one node."""
    for path, (on_active, on_spare) in service.digests.items():
        has_same_values = on_active.checksums.values == on_spare.checksums.values
        if has_same_values and on_active.checksums.names != on_spare.checksums.names:
            words = {"path": path, **service.nodes}
            sentence = Phrase(
                "{path} has the same values on {node} and {peer}, but a setting's name differs. It may be misspelt.",
                **words,
            )
            step = Step(Phrase("Compare {path} on {node} with the one on {peer}.", **words), kind=StepKind.SEARCH)
            yield service.fault(
                "other-content", path, sentence, [on_spare.source, on_active.source], step, is_certain=False
            )


def _different_secret_faults(service: SpareComparison) -> Iterator[Fault]:
    for path, (on_active, on_spare) in service.digests.items():
        if on_active.checksums.secrets != on_spare.checksums.secrets:
            words = {"path": path, **service.nodes}
            sentence = Phrase(
                "A secret in {path} differs between {node} and {peer}. That matters unless both are valid.", **words
            )
            step = Step(Phrase("In {path}, give {node} the secret that {peer} uses.", **words))
            yield service.fault(
                "other-content", path, sentence, [on_spare.source, on_active.source], step, is_certain=False
            )


def _expired_certificate_faults(service: SpareComparison) -> Iterator[Fault]:
    for path, end_us, source in certificates_of(service.data, service.inquiry.node, service.inquiry.resource):
        if is_later(service.data.window_us[1], end_us):
            words = {"path": path, "time": format_date_time(end_us), **service.nodes}
            sentence = Phrase("The certificate {path} on {node} expired at {time}.", **words)
            step = Step(Phrase("Install a valid certificate with its key on {node}.", **words))
            yield service.fault("expired", path, sentence, [source], step, is_certain=False)


def _crlf_faults(service: SpareComparison) -> Iterator[Fault]:
    programs = {need.path for need in service.on_spare.paths("program")} - {
        need.path for need in service.on_active.paths("crlf")
    }
    for need in service.on_spare.paths("crlf"):
        if need.path in programs:
            sentence = Phrase(
                "On {node}, {path} has CRLF line endings, so its interpreter is not found.",
                path=need.path,
                **service.nodes,
            )
            yield service.fault(
                "other-content",
                need.path,
                sentence,
                [need.source],
                Step(Phrase("Remove the carriage returns from {path}.", path=need.path)),
            )


def _unloaded_module_faults(service: SpareComparison) -> Iterator[Fault]:
    loaded = {need.path for need in service.on_active.paths("code")} - {
        need.path for need in service.on_spare.paths("names")
    }
    for need in service.on_active.paths("names"):
        if need.path in loaded and need.path.endswith(".so") and service.differs_on_spare(need.origin):
            words = {"module": need.path.rpartition("/")[2], "path": need.origin, **service.nodes}
            sentence = Phrase(
                "Only {peer} loads {module}, by {path}. That matters if a setting on {node} uses it.", **words
            )
            step = Step(Phrase("Enable {module} on {node}.", **words))
            yield service.fault("no-library", need.path, sentence, [need.source], step, is_certain=False)


def differing_package_versions(service: SpareComparison) -> Iterator[tuple[str, str, str, Source]]:
    """Yield (name, spare's version, active node's version, source) for the service's packages whose versions differ."""
    on_spare, on_active = (packages_of(service.data, node) for node in service.nodes.values())
    paths = (need.path for need in service.on_active.paths("program", "module", "code"))
    for name in dict.fromkeys(filter(None, map(service.active.package_of, paths))):
        if name in on_spare and name in on_active and on_spare[name].value != on_active[name].value:
            yield name, on_spare[name].value, on_active[name].value, on_spare[name].source
    versions = dict(_python_package_and_version(need.name) for need in service.on_active.named("distribution"))
    for need in service.on_spare.named("distribution"):
        name, version = _python_package_and_version(need.name)
        if versions.get(name, version) != version and name not in ("pip", "setuptools", "wheel"):
            yield name, version, versions[name], need.source


def _python_package_and_version(directory: str) -> tuple[str, str]:
    name, _, version = directory.removesuffix(".dist-info").partition("-")
    return name, version


def _older_package_faults(service: SpareComparison) -> Iterator[Fault]:
    by_versions = {
        row[1:3]: row for row in reversed([*differing_package_versions(service)])
    }  # one package per source package
    for name, on_spare, on_active, source in by_versions.values():
        if feature_release(on_spare) < feature_release(on_active):
            words = {"package": name, "own": on_spare, "good": on_active, **service.nodes}
            sentence = Phrase(
                "{node} has {package} {own}, and {peer} has {good}. That matters if the service relies on the newer one.",
                **words,
            )
            step = Step(Phrase("Upgrade {package} on {node}.", **words))
            yield service.fault("no-package", name, sentence, [source], step, is_certain=False)
