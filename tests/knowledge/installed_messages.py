"""The messages that the installed agents and daemons can write, made from the format strings in their files."""

import re
from pathlib import Path

OCF = Path("/usr/lib/ocf/resource.d")
DAEMONS = {
    "corosync": ("/usr/sbin/corosync",),
    "pacemakerd": ("/usr/sbin/pacemakerd",),
    **{
        name: (f"/usr/lib/pacemaker/{name}",)
        for name in (f"pacemaker-{each}" for each in ("attrd", "based", "controld", "execd", "fenced", "schedulerd"))
    },
}
_LOGGED = re.compile(r'\b(?:ocf_log\s+"?(\w+)"?|ocf_exit_reason)\s+"((?:[^"\\\n]|\\.){12,})"')
_EXPANSION = re.compile(r"\$\{[^}]*\}|\$\([^)]*\)|\$[\w?*@#]+|`[^`]*`")
_NUMERIC = re.compile(r"rc|ret|\?|pid|port|count|status|time", re.IGNORECASE)
_PATH = re.compile(r"dir|file|conf|path|point|dev|bin", re.IGNORECASE)
_STRING = re.compile(rb"(?<=\0)[ -~]{20,400}(?=\n?\0)")
_CONVERSION = re.compile(r"%[-#0 +]*[\d*]*(?:\.[\d*]+)?(?:hh?|ll?|z|j)?([a-zA-Z])")


def of_agents():
    """Yield the agent, the level and the text of each message of the agents that are shell scripts."""
    for path in sorted(OCF.glob("*/[!.]*")):
        source = path.read_text(errors="replace") if path.is_file() else ""
        for level, form in dict.fromkeys(_LOGGED.findall(source)):
            text = _EXPANSION.sub(_value_of_variable, form.replace('\\"', '"').replace("\\`", "'"))
            yield f"ocf:{path.parent.name}:{path.name}", level or "err", text


def of_daemons():
    """Yield the daemon and the text of each sentence in its program."""
    for program, files in DAEMONS.items():
        for file in files:
            for form in map(bytes.decode, _STRING.findall(Path(file).read_bytes())):
                if form.count(" ") > 1:
                    yield program, _CONVERSION.sub(lambda found: "web" if found[1] in "sm" else "7", form)


def _value_of_variable(found):
    name = found[0].replace("OCF_RESOURCE", "").replace("OCF_RESKEY", "")
    return "/srv/web" if _PATH.search(name) else "7" if _NUMERIC.search(name) else "web"
