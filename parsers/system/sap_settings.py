"""Reads a few settings of SAP's profiles, of global.ini, /etc/services and sudo."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import SapFile, Setting, SystemFacts
from ha_report.common.safe_regex import lazy_compile
from parsers.system.service_files import sections

# The same settings as collectors/node/sap_settings.sh keeps.
_PROFILE_KEYS = ("Autostart", "service/halib", "service/halib_cluster_connector", "rdisp/msserv")
_ENQUEUE_PROGRAM = lazy_compile(r"((?:Start|Restart)_Program_\d\d)\s*=\s*local\s*(\$\(_(?:EN|ENQ|ER|ENQR)\))")
_PORT = lazy_compile(r"(sapms\w{3})\s+(\d+)/tcp")
_SOS_PATH = lazy_compile(r"(?:^|/)((?:etc|usr/sap|sapmnt|hana/shared)/.*)")


def read(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the files in sap_settings.txt that were read to their end, since the checks conclude from what a file lacks."""
    files = []
    for path, heading, texts in sections(lines):
        if not texts or texts[-1].strip():
            continue
        settings = []
        for number, text in enumerate(texts, heading + 1):
            name, equals, value = text.partition("=")
            if equals:
                settings.append(Setting(name.strip(), value.strip(), Source(file, number)))
        files.append(SapFile(path, tuple(settings), Source(file, heading)))
    return SystemFacts(sap_files=tuple(files))


def read_copy(lines: Sequence[str], file: str) -> SystemFacts:
    """Read a whole file that sos copied, or a section of supportconfig, which begins with the file's path."""
    title = next((number for number, line in enumerate(lines, 1) if line), 1)
    path = lines[title - 1].removeprefix("# ").strip()
    copied = _SOS_PATH.search(file)
    if copied and not file.endswith(".txt"):
        path = f"/{copied[1]}"
    return SystemFacts(sap_files=(SapFile(path, tuple(_checked_settings(lines, file)), Source(file, title)),))


def _checked_settings(lines: Sequence[str], file: str) -> Iterator[Setting]:
    section = ""
    for number, line in enumerate(lines, 1):
        text = line.partition("#")[0].strip()
        if not text:
            continue
        name, _, value = map(str.strip, text.partition("="))
        if text.startswith("["):
            section = text
        elif name in _PROFILE_KEYS or (name == "provider" and section.startswith("[ha_dr_provider_")):
            yield Setting(name, value, Source(file, number))
        elif program := _ENQUEUE_PROGRAM.match(text):
            yield Setting(program[1], f"local {program[2]}", Source(file, number))
        elif port := _PORT.match(text):
            yield Setting(port[1], port[2], Source(file, number))
