"""What root may do comes in parts (man 7 capabilities), and a container gets some: the usual ones, more or fewer."""

from collections.abc import Mapping
from typing import Any

DEFAULT_CAPABILITIES = (
    "CAP_CHOWN",
    "CAP_DAC_OVERRIDE",
    "CAP_FSETID",
    "CAP_FOWNER",
    "CAP_MKNOD",
    "CAP_NET_RAW",
    "CAP_SETGID",
    "CAP_SETUID",
    "CAP_SETFCAP",
    "CAP_SETPCAP",
    "CAP_NET_BIND_SERVICE",
    "CAP_SYS_CHROOT",
    "CAP_KILL",
    "CAP_AUDIT_WRITE",
)
NAMES = """
    CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE
    NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN
    SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE
    MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE
"""
CAPABILITY_NUMBERS = {f"CAP_{name}": number for number, name in enumerate(NAMES.split())}
"""Every capability, with its bit in the masks of /proc/PID/status."""


def kept(context: Mapping[str, Any]) -> list[str]:
    """Return the bounding set for a security context. As in containerd, a name wins over `ALL`, and `drop` over `add`."""
    if context.get("privileged"):
        return list(CAPABILITY_NUMBERS)
    changes = context.get("capabilities") or {}
    added, dropped = ([_full(name) for name in changes.get(kind) or ()] for kind in ("add", "drop"))
    base = () if "CAP_ALL" in dropped else CAPABILITY_NUMBERS if "CAP_ALL" in added else DEFAULT_CAPABILITIES
    return [name for name in dict.fromkeys([*base, *added]) if name in CAPABILITY_NUMBERS and name not in dropped]


def _full(name: str) -> str:
    return f"CAP_{name.upper()}"
