"""What Apache httpd's configuration says about the status page that its agent requests.

Sources: the Listen, Location and Require directives of httpd 2.4.
"""

from collections.abc import Iterable, Iterator, Sequence
from ipaddress import ip_address, ip_network

from ha_report.cluster.model.node_system import ConfigLine
from ha_report.common.safe_regex import lazy_compile

_DENIAL = lazy_compile(r"client denied by server configuration: (/[^\s,]*)")
_LOCAL_URL = lazy_compile(r"https?://(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?(?P<page>/[^\s?]+)")
_LOCATION = lazy_compile(r'(?i)<Location "?(/[^\s">]+)"? ?>')
_LISTEN = lazy_compile(r"(?i)Listen (?:(\S+):)?(\d{1,5})(?: http)?")
_LOOPBACK = (ip_address("127.0.0.1"), ip_address("::1"))
_ANY_HOST = (None, "*", "0.0.0.0", "[::]")  # noqa: S104 - only compared


def rules_against_agent(status_url: str, messages: Iterable[str], lines: Sequence[ConfigLine]) -> list[ConfigLine]:
    """Return the Require lines of a status page that httpd denied, if the agent asks locally and surely none admits it."""
    url = _LOCAL_URL.match(status_url)
    denials = filter(None, map(_DENIAL.search, messages))
    # The log names the page as a file below the document root.
    if url is None or not any(denial[1].endswith(url["page"]) for denial in denials):
        return []
    section = list(_location_lines(url["page"], lines))
    if any(line.text.startswith("<") for line in section):  # such as <RequireAll>, in which one more rule admits nobody
        return []
    rules = [line for line in section if line.text.lower().startswith("require ")]
    return rules if all(map(_excludes_loopback, rules)) else []


def _location_lines(page: str, lines: Sequence[ConfigLine]) -> Iterator[ConfigLine]:
    is_inside = False
    for line in lines:
        if line.text.lower().startswith(("<location", "</location")):
            location = _LOCATION.fullmatch(line.text)
            is_inside = location is not None and location[1] == page
        elif is_inside:
            yield line


def _excludes_loopback(rule: ConfigLine) -> bool:
    _, provider, *values = rule.text.lower().split()
    if provider != "ip":
        return (provider, *values) == ("all", "denied")
    try:
        networks = [ip_network(value, strict=False) for value in values]
    except ValueError:  # a partial address, a variable or a masked value
        return False
    return not any(address in network for network in networks for address in _LOOPBACK)


def local_status_url(lines: Sequence[ConfigLine]) -> str | None:
    """Return the usual status page at the first address on which httpd serves plain HTTP; None if that is not known."""
    listeners = filter(None, (_LISTEN.fullmatch(line.text) for line in lines))
    plain = [listener for listener in listeners if listener[2] not in ("443", "8443")]
    if not plain:
        return None
    host, port = min(plain, key=lambda listener: listener[2] != "80").groups()
    host = "localhost" if host in _ANY_HOST else host
    return f"http://{host}/server-status" if port == "80" else f"http://{host}:{port}/server-status"
