"""Commands that look at virtual machines and their hypervisor.

Sources: the manual page of each program; heartbeat/* of resource-agents for the defaults of parameters.
"""

from ha_report.diagnosis.advice.command_type import Command

_VIRSH = "virsh -c {hypervisor|qemu:///system}"
VIRTUAL_MACHINES = Command(f"{_VIRSH} list --all")
VIRTUAL_MACHINE_STATE = Command(f"{_VIRSH} domstate {{domain|{{other}}}}")
VIRTUAL_MACHINES_AT_BOOT = Command(f"{_VIRSH} list --all --autostart")
VIRTUAL_MACHINE_DISKS = Command("grep -E '<source|<driver' {config}")
VIRTUAL_NETWORKS = Command(f"{_VIRSH} net-list --all")
VIRTUAL_POOLS = Command(f"{_VIRSH} pool-list --all")
VIRTUAL_MACHINE_LOG = Command("tail -50 /var/log/libvirt/qemu/{domain}.log")
VIRTUAL_MACHINE_DEFINITION = Command("virt-xml-validate {config}")
VIRTUAL_MACHINE_NAME = Command("grep '<name>' {config}")
WRITE_MACHINE_DEFINITION = Command("virsh dumpxml NAME > {config}", "destroys")  # the shell empties the file first
VIRTUAL_MACHINE_PROCESSES = Command("ps -o pid,stat,wchan:30,args -C qemu-system-x86_64,qemu-kvm")
OTHER_HYPERVISOR = Command("virsh -c qemu+ssh://{target}/system list")
HYPERVISOR_SERVICE = Command("systemctl status libvirtd virtqemud")
RESTART_HYPERVISOR_SERVICE = Command("systemctl restart libvirtd", "changes")  # machines go on running
