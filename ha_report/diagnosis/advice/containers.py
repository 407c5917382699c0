"""Commands that look at containers.

Sources: the manual page of each program; heartbeat/* of resource-agents for the defaults of parameters.
"""

from ha_report.diagnosis.advice.command_type import Command

# {agent_type} is "docker" or "podman", the program of the same name.
CONTAINERS = Command("{agent_type|podman} ps --all")
CONTAINERS_IN_STORAGE = Command("podman ps --all --external")
REMOVE_CONTAINER = Command("podman rm {old}", "destroys")  # refuses one that runs
CONTAINER_LOG = Command("{agent_type|podman} logs --tail 50 {container|{name|{resource}}}")
CONTAINER_IMAGES = Command("{agent_type|podman} images")
DOCKER_SERVICE = Command("systemctl status docker")
PULL_IMAGE = Command("{agent_type|podman} pull {image}", "changes")  # downloads it; starts nothing
