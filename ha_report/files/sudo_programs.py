"""The programs whose arguments are kept in a record of sudo's commands; the arguments of others may be private."""

# Patterns of the shell, for the last part of the program's path.
WITH_ARGUMENTS = tuple(
    (
        "crm crm_* crmadmin cibadmin pcs attrd_updater stonith_admin corosync* pacemaker* sbd booth geostore hb_* dlm_tool"
        " systemctl service rc-service invoke-rc.d update-rc.d chkconfig kill pkill killall reboot shutdown poweroff halt"
        " apt apt-get aptitude dpkg dnf yum rpm zypper"
        " drbdadm drbdsetup mount umount lvchange vgchange lvremove vgremove multipath"
        " ip ifup ifdown iptables ip6tables nft firewall-cmd ufw sysctl modprobe rmmod setenforce"
    ).split()
)
# These keep all arguments if one is a file that matters: the others are modes, owners and more paths.
ON_FILES = tuple("chmod chown chgrp chattr setfacl rm rmdir mv cp ln truncate touch".split())
LEFT_OUT = "..."  # stands for arguments
