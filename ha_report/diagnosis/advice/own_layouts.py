"""Chooses the command for a resource whose parameters name other files than those of the distribution.

Sources: apache, nginx, tomcat, docker and podman in heartbeat/ of resource-agents.
"""

from collections.abc import Callable, Mapping

from ha_report.cluster.model.core import TRUE

_Parameters = Mapping[str, str]
_USUAL_HTTPD = {
    "configfile": ("/etc/httpd/conf/httpd.conf", "/etc/apache2/httpd.conf", "/etc/apache2/apache2.conf"),
    "httpd": ("/usr/sbin/httpd", "/sbin/httpd", "/usr/sbin/httpd2", "/usr/sbin/apache2"),
    "envfiles": ("/etc/apache2/envvars",),
}
_USUAL_NGINX = {"configfile": ("/etc/nginx/nginx.conf",)}


def _differs_from(usual: Mapping[str, tuple[str, ...]]) -> Callable[[_Parameters], bool]:
    return lambda parameters: any(parameters.get(name, paths[0]) not in paths for name, paths in usual.items())


def _is_on(name: str, parameters: _Parameters) -> bool:
    return parameters.get(name, "").lower() in TRUE


# For each command: when it does not fit, and the one that does; None if there is none.
_REPLACEMENTS: dict[str, tuple[Callable[[_Parameters], bool], str | None]] = {
    "services.http_configuration": (_differs_from(_USUAL_HTTPD), "services.own_http_configuration"),
    "services.http_status_settings": (_differs_from(_USUAL_HTTPD), "services.own_http_status_settings"),
    "services.http_log": (_differs_from(_USUAL_HTTPD), None),
    "services.nginx_log": (_differs_from(_USUAL_NGINX), None),
    # The log is then a pipe to rotatelogs, from which a reader would take lines away.
    "services.tomcat_log": (lambda parameters: _is_on("catalina_rotate_log", parameters), None),
    # The stop after a failure removes the container.
    "containers.kept_container_log": (lambda parameters: not _is_on("reuse", parameters), None),
}


def fitting_command(name: str, parameters: _Parameters) -> str | None:
    """Return the name of the command that does for this resource what `name` stands for; None if there is none."""
    is_unfit, replacement = _REPLACEMENTS.get(name, (None, None))
    return replacement if is_unfit and is_unfit(parameters) else name
