"""The probe of a directive that httpd does not know: another node loads its module, and this one does not.

Sources: the LoadModule directive of httpd 2.4; a2enmod(8).
"""

import posixpath
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.model.node_system import ConfigLine
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_lookups import packages_of
from ha_report.cluster.nodes.service_config_differences import config_files
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import install_package, repairs
from ha_report.diagnosis.probes.identical_files import node_that_accepts
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.knowledge.confidence import CERTAIN, LIKELY, Confidence
from ha_report.results.step import Step

_UNKNOWN_DIRECTIVE = lazy_compile(r"Invalid command '<?(?P<directive>\w+)'")
_LOAD_MODULE = lazy_compile(r"(?i)LoadModule\s+(?P<name>\w+?)\d*_module\s+\"?(?P<library>[^\s\"]+)")
_ENABLED_MODULES = "/etc/apache2/mods-enabled"


class _Module(NamedTuple):
    name: str  # without its version: "php"
    library: str
    line: ConfigLine  # that loads it on the peer


def httpd_module_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the module that is named like an unknown directive, or else the only one that makes the difference."""
    for message in inquiry.messages:
        unknown = _UNKNOWN_DIRECTIVE.search(message.words)
        if unknown is None:
            continue
        directive = unknown["directive"]
        accepting = [node_that_accepts(inquiry, path) for path in message.paths]
        for peer in inquiry.peers:
            lacking = _modules_only_on(inquiry, peer)
            named = [module for module in lacking if _is_named_after(directive, module.name)]
            if named:
                module = max(named, key=lambda each: len(each.name))
                yield _fault(inquiry, peer, module, directive, CERTAIN if peer in accepting else LIKELY)
            elif len(lacking) == 1 and peer in accepting:
                yield _fault(inquiry, peer, lacking[0], directive, LIKELY)


def _is_named_after(directive: str, module: str) -> bool:
    """Say whether a directive is named after a module, as php_admin_flag is after php, and Header after headers."""
    return directive.lower().replace("_", "").startswith(module.replace("_", "").removesuffix("s"))


def _modules_on(inquiry: Inquiry, node: str) -> dict[str, _Module]:
    modules = {}
    for file in config_files(inquiry.data, node).values():
        for line in file.lines:
            if loaded := _LOAD_MODULE.match(line.text):
                modules[loaded["name"]] = _Module(loaded["name"], loaded["library"], line)
    return modules


def _modules_only_on(inquiry: Inquiry, peer: str) -> list[_Module]:
    """Return the modules that a peer loads in a file which this node lacks, or has without that line."""
    own, files = _modules_on(inquiry, inquiry.node), config_files(inquiry.data, inquiry.node)
    lacking = []
    for name, module in _modules_on(inquiry, peer).items():
        status = inquiry.status(module.line.path)
        file = files.get(module.line.path)
        is_file_missing = status and not status.exists
        is_file_known = file and file.is_whole
        if name not in own and (is_file_missing or is_file_known):
            lacking.append(module)
    return lacking


def _fault(inquiry: Inquiry, peer: str, module: _Module, directive: str, confidence: Confidence) -> Fault:
    words = {"module": module.name, "directive": directive, "node": inquiry.node, "peer": peer}
    title = Phrase("httpd lacks the module {module}, and so does not know {directive}", **words)
    differs = Phrase("{peer} loads that module in {path}; {node} does not.", path=module.line.path, **words)
    status = inquiry.status(module.line.path)
    part = inquiry.difference(differs, module.line.source, status.source if status else None)
    return Fault(confidence, module.line.path, title, (part,), inquiry.on_node(_step_to_load(inquiry, peer, module)))


def _step_to_load(inquiry: Inquiry, peer: str, module: _Module) -> Step:
    words = {"module": module.name, "node": inquiry.node, "peer": peer}
    library = inquiry.status(module.library)
    package = _package_of(inquiry, peer, module)
    is_installed = package in packages_of(inquiry.data, inquiry.node)
    has_library = library.exists if library else is_installed
    if package and not has_library:
        sentence = Phrase("Install {package} on {node}:", package=package, **words)
        return Step.run(sentence, *install_package(inquiry.data, package, again=is_installed))
    folder, file = posixpath.split(module.line.path)
    if folder == _ENABLED_MODULES and (library is None or library.exists):
        command = repairs.ENABLE_MODULE.fill(module=file.removesuffix(".load"))
        return Step.run(Phrase("Enable the module {module} on {node}:", **words), command)
    return Step(Phrase("Install the module {module} on {node}, and load it as {peer} does.", **words))


def _package_of(inquiry: Inquiry, peer: str, module: _Module) -> str | None:
    """Return the peer's package with a module: by its own record, or else by a name such as mod_ssl."""
    if recorded := need_tests_on(inquiry.data, peer).package_of(module.library):
        return recorded
    installed = packages_of(inquiry.data, inquiry.node)
    named = []
    for package in packages_of(inquiry.data, peer):
        suffix = package.replace("_", "-").partition("mod-")[2]
        if package not in installed and suffix.rstrip("0123456789.") == module.name.replace("_", "-"):
            named.append(package)
    return max(named, key=len, default=None)  # a package without a version in its name only depends on the one with it
