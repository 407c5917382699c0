"""Commands for faults that a message states, and that need one more look-up."""

import posixpath

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below, is_log_path, is_system_directory, status_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.path_claims import is_named_after_any, is_shared, paths_of_others, service_at
from ha_report.diagnosis.advice.fixed_commands import repairs, system
from ha_report.results.command import Command

# The usual directives of the modules that a new installation has not enabled.  Source: httpd's index of directives.
_DIRECTIVES_BY_MODULE = {
    "expires": ("ExpiresActive", "ExpiresByType", "ExpiresDefault"),
    "headers": ("Header", "RequestHeader"),
    "proxy_http": ("ProxyPass", "ProxyPassMatch", "ProxyPassReverse", "ProxyPreserveHost", "ProxyRequests", "<Proxy"),
    "rewrite": ("RewriteBase", "RewriteCond", "RewriteEngine", "RewriteRule"),
    # Enabling it opens port 443, so only the directives of a site that serves TLS count.
    "ssl": ("SSLCertificateFile", "SSLCertificateKeyFile", "SSLEngine"),
}


def enable_httpd_module(_data: ClusterData, config: str, directive: str) -> tuple[Command, ...]:
    """Return the command that enables the module of a directive.  Only the layout of Debian and SUSE has a2enmod."""
    modules = (module for module, directives in _DIRECTIVES_BY_MODULE.items() if directive in directives)
    return tuple(repairs.ENABLE_MODULE.fill(module=module) for module in modules if is_below(config, "/etc/apache2"))


def unmount_below(data: ClusterData, node: str, directory: str) -> tuple[Command, ...]:
    """Return the commands that unmount what is below a directory, the deepest first.

    Each mount must be named after the service that the directory is for, and be of no use to another.  There are no
    commands if the cluster mounts any of it, or the directory has been mounted since.
    """
    mounted = [mount.directory for mount in system_of(data, node).mounts]
    below = sorted({path for path in mounted if path.startswith(f"{directory.rstrip('/')}/")}, reverse=True)
    if directory == "/" or directory.rstrip("/") in mounted or not cluster_mounts(data).isdisjoint(below):
        return ()
    service = service_at(data, directory.rstrip("/"))
    own_parts = (path.removeprefix(directory.rstrip("/")) for path in below)
    if not all(is_named_after_any(part, service) for part in own_parts):
        return ()
    if any(is_shared(data, node, path, None) for path in below):
        return ()
    if any(is_below(used, *below) for used in paths_of_others(data, node, *(each.id for each in service))):
        return ()
    return tuple(system.UNMOUNT.fill(directory=path) for path in below)


def create_log_directory(_data: ClusterData, path: str, agent_type: str) -> tuple[Command, ...]:
    """Return the command that creates the directory of a log that root opens.  A path that ends in a slash is that directory."""
    directory = posixpath.dirname(path)
    is_log = is_log_path(path) and path.startswith("/") and not is_system_directory(directory)
    if is_log and agent_type == "apache":  # its logs are private, and unlike nginx's workers it reopens them as root
        return (repairs.CREATE_DIRECTORY.fill(owner="root", group="root", mode="750", path=directory),)
    return (system.MAKE_DIRECTORY.fill(directory=directory),) if is_log else ()


def close_key(data: ClusterData, node: str, path: str) -> tuple[Command, ...]:
    """Return the command that closes a private key to others, unless that may lock out its server or the key's group."""
    status = status_of(data, node, path)
    if status is None:  # a key that root does not own can only work with mode 600
        return (repairs.CLOSE_UNLESS_ROOTS.fill(path=path),)
    if status.kind != "file" or not (status.owner and status.group):
        return ()
    if status.owner == "root":  # the server reads it through its group
        return () if status.group == "root" else (repairs.LIMIT_KEY.fill(path=path),)
    return (repairs.ONLY_FOR_OWNER.fill(path=path),) if status.group in ("root", status.owner) else ()
