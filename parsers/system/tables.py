"""Reads a node's tables of names, mounts, settings and units.

Sources: hosts(5), fstab(5), proc(5) on /proc/mounts, mount(8), sysctl(8), lvm.conf(5), systemctl(1) on list-unit-files.
"""

from collections.abc import Iterator, Sequence
from ipaddress import ip_address

from ha_report.cluster.model.configuration import VersionFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import HostEntry, Mount, Setting, SystemFacts, UnitFile
from ha_report.common.safe_regex import lazy_compile

_MAX_LENGTH = 8192  # characters of a line
_HOST = lazy_compile(r"\w[\w.-]*")
_OCTAL = lazy_compile(r"\\([0-3][0-7]{2})")
_MOUNT_OUTPUT = lazy_compile(r"(\S+) on (/.*) type (\S+) \((\S*)\)(?: \[.*\])?")
_SYSCTL = lazy_compile(r"([a-z]\w*\.\S+) =(.*)")
# Counters, random values and keys: they differ between any two nodes.
_VOLATILE_SYSCTL = lazy_compile(
    r"fs\.(?:dentry-state|file-nr|inode-nr|inode-state|aio-nr|quota\..*)|kernel\.(?:random\..*|hostname|ns_last_pid|pty\.nr"
    r"|sched_domain\..*|perf_event_max_sample_rate)|.*(?:_key|_secret|nf_conntrack_count)"
)
_UNIT = lazy_compile(r"(\S+\.(?:service|socket|target|timer|path|mount|automount|swap)) +([a-z-]+)(?: +\S+)? *")
_LVM = lazy_compile(r'#.*|(?<!\w)(?P<section>\w+)\s*\{|(?P<end>\})|(?<!\w)(?P<name>\w+)\s*=\s*(?P<value>\[(?:"[^"\n]*"|#.*\n|[^]"#=])*\]|"[^"\n]*"|[^\s#}]+)')  # fmt: skip
_LVM_LIST_ITEM = lazy_compile(r'#.*|("[^"\n]*"|[\w.-]+)')
_BASE_PACKAGES = (
    "coreutils",
    "coreutils-single",
    "busybox",
)  # lists of the cluster's packages alone have none of these


def _content_lines(lines: Sequence[str], file: str) -> Iterator[tuple[str, Source]]:
    for number, line in enumerate(lines, start=1):
        if line and len(line) <= _MAX_LENGTH and not line.lstrip().startswith("#"):
            yield line.rstrip(), Source(file, number)


def hosts(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the lines of /etc/hosts."""
    entries = []
    for line, source in _content_lines(lines, file):
        address, *names = line.partition("#")[0].split() or [""]
        if names and all(map(_HOST.fullmatch, names)) and _is_address(address):
            entries.append(HostEntry(address, tuple(names), source))
    return SystemFacts(hosts=tuple(entries))


def _is_address(text: str) -> bool:
    try:
        ip_address(text)
    except ValueError:
        return False
    return True


def fstab(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the lines of /etc/fstab."""
    return SystemFacts(fstab=tuple(_mounts(lines, file)))


def mounts(lines: Sequence[str], file: str) -> SystemFacts:
    """Return what is mounted, from /proc/mounts or the output of `mount`."""
    return SystemFacts(mounts=tuple(row for row in _mounts(lines, file) if row.directory.startswith("/")))


def mounts_in_disks_txt(lines: Sequence[str], file: str) -> SystemFacts:
    """Return what is mounted, from disks.txt of ha-report's bundles."""
    begin = next((number for number, line in enumerate(lines, start=1) if line == "$ cat /proc/mounts"), len(lines))
    end = next((number for number in range(begin, len(lines)) if lines[number].startswith("$ ")), len(lines))
    return mounts([*[""] * begin, *lines[begin:end]], file)


def _mounts(lines: Sequence[str], file: str) -> Iterator[Mount]:
    for line, source in _content_lines(lines, file):
        words = line.partition(" #")[0].split()
        if words[1:2] == ["on"] and (match := _MOUNT_OUTPUT.fullmatch(line)):
            yield Mount(match[1], match[2], match[3], tuple(match[4].split(",")), source)
        elif len(words) in range(3, 7) and all(map(str.isdecimal, words[4:])) and _is_mount_point(words[1]):
            device, directory = (_OCTAL.sub(lambda code: chr(int(code[1], 8)), word) for word in words[:2])
            yield Mount(device, directory, words[2], tuple("".join(words[3:4] or ["defaults"]).split(",")), source)


def _is_mount_point(word: str) -> bool:
    return word.startswith("/") or word in ("none", "swap")


def packages(versions: VersionFacts) -> SystemFacts:
    """Return the installed packages, if the list is complete rather than limited to cluster packages."""
    if versions.packages.keys().isdisjoint(_BASE_PACKAGES):
        return SystemFacts()
    return SystemFacts(packages=tuple(Setting(name, *version) for name, version in versions.packages.items()))


def sysctls(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the settings that `sysctl -a` prints."""
    matches = ((_SYSCTL.fullmatch(line), source) for line, source in _content_lines(lines, file))
    settings = (Setting(match[1], " ".join(match[2].split()), source) for match, source in matches if match)
    return SystemFacts(sysctls=tuple(row for row in settings if not _VOLATILE_SYSCTL.fullmatch(row.name)))


def unit_files(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the units that `systemctl list-unit-files` prints."""
    matches = ((_UNIT.fullmatch(line), source) for line, source in _content_lines(lines, file))
    return SystemFacts(unit_files=tuple(UnitFile(match[1], match[2], source) for match, source in matches if match))


def lvm_settings(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the settings of lvm.conf.  Strings are unquoted, and lists are formatted as `["a", "b"]`."""
    text, sections, settings = "\n".join(lines), list[str](), []
    number, counted_to = 1, 0
    for match in _LVM.finditer(text):
        if match["section"]:
            sections = [*sections[:3], match["section"]]
        elif match["end"]:
            sections = sections[:-1]
        elif value := match["value"]:
            number, counted_to = number + text.count("\n", counted_to, match.start()), match.start()
            if value[0] == "[":
                value = f"[{', '.join(filter(None, _LVM_LIST_ITEM.findall(value)))}]"
            else:
                value = value.strip('"')
            settings.append(Setting("/".join([*sections, match["name"]]), value, Source(file, number)))
    return SystemFacts(lvm_settings=tuple(settings))
