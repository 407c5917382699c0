"""The steps in which systemd prepares a process, with their exit statuses and the settings that they apply.

Sources: src/shared/exit-status.h of systemd; "Process Exit Codes" in systemd.exec(5).
"""

EXEC_SETTINGS = ("ExecStart", "ExecStartPre", "ExecStartPost", "ExecCondition")
_NAMESPACE_SETTINGS = (
    "ReadWritePaths ReadOnlyPaths InaccessiblePaths ReadWriteDirectories ReadOnlyDirectories InaccessibleDirectories"
    " BindPaths BindReadOnlyPaths ExecPaths NoExecPaths TemporaryFileSystem RootDirectory RootImage PrivateTmp"
    " PrivateDevices ProtectSystem ProtectHome ProtectProc"
)
# The steps in the order of their exit statuses, from 200 on, each with the settings that it applies.
SETTINGS_BY_STEP = {
    "CHDIR": "WorkingDirectory", "NICE": "Nice", "FDS": "OpenFile Sockets", "EXEC": " ".join(EXEC_SETTINGS), "MEMORY": "",
    "LIMITS": "LimitNOFILE LimitNPROC LimitMEMLOCK LimitRTPRIO LimitNICE LimitCORE LimitAS LimitSTACK",
    "OOM_ADJUST": "OOMScoreAdjust", "SIGNAL_MASK": "", "STDIN": "StandardInput", "STDOUT": "StandardOutput",
    "CHROOT": "RootDirectory RootImage", "IOPRIO": "IOSchedulingClass IOSchedulingPriority",
    "TIMERSLACK": "TimerSlackNSec", "SECUREBITS": "SecureBits",
    "SETSCHEDULER": "CPUSchedulingPolicy CPUSchedulingPriority", "CPUAFFINITY": "CPUAffinity",
    "GROUP": "Group SupplementaryGroups User", "USER": "User DynamicUser PrivateUsers",
    "CAPABILITIES": "AmbientCapabilities CapabilityBoundingSet", "CGROUP": "Slice Delegate", "SETSID": "", "CONFIRM": "",
    "STDERR": "StandardError", "223": "", "PAM": "PAMName", "NETWORK": "NetworkNamespacePath PrivateNetwork",
    "NAMESPACE": _NAMESPACE_SETTINGS, "NO_NEW_PRIVILEGES": "NoNewPrivileges",
    "SECCOMP": "SystemCallFilter SystemCallArchitectures MemoryDenyWriteExecute", "SELINUX_CONTEXT": "SELinuxContext",
    "PERSONALITY": "Personality", "APPARMOR": "AppArmorProfile", "ADDRESS_FAMILIES": "RestrictAddressFamilies",
    "RUNTIME_DIRECTORY": "RuntimeDirectory", "234": "", "CHOWN": "SocketUser SocketGroup",
    "SMACK_PROCESS_LABEL": "SmackProcessLabel", "KEYRING": "KeyringMode", "STATE_DIRECTORY": "StateDirectory",
    "CACHE_DIRECTORY": "CacheDirectory", "LOGS_DIRECTORY": "LogsDirectory",
    "CONFIGURATION_DIRECTORY": "ConfigurationDirectory", "NUMA_POLICY": "NUMAPolicy NUMAMask",
    "CREDENTIALS": "LoadCredential LoadCredentialEncrypted", "BPF": "RestrictFileSystems", "KSM": "MemoryKSM",
}  # fmt: skip
FIRST_STATUS = 200
