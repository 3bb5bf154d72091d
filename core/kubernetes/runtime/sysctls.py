"""The kernel parameters in /proc/sys. Network and IPC parameters belong to a Pod, and the others to its node."""

import re
from collections.abc import Mapping

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Sysctls
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

PORT_START = "net.ipv4.ip_unprivileged_port_start"
NO_EFFECT = "the sysctl {name} changes only what /proc/sys shows in the simulator"
NETWORK, IPC = ("net.",), ("kernel.shm", "kernel.msg", "kernel.sem", "fs.mqueue.")
NODE, VALUE_MAX = "node", 256
NUMBERS = re.compile(r"-?[0-9]{1,20}(\t-?[0-9]{1,20})*")
SAFE = {
    "kernel.shm_rmid_forced": "0",
    "net.ipv4.ip_local_port_range": "32768\t60999",
    "net.ipv4.ip_local_reserved_ports": "",
    PORT_START: "0",
    "net.ipv4.ping_group_range": "0\t2147483647",
    "net.ipv4.tcp_fin_timeout": "60",
    "net.ipv4.tcp_keepalive_intvl": "75",
    "net.ipv4.tcp_keepalive_probes": "9",
    "net.ipv4.tcp_keepalive_time": "7200",
    "net.ipv4.tcp_rmem": "4096\t131072\t6291456",
    "net.ipv4.tcp_syncookies": "1",
    "net.ipv4.tcp_wmem": "4096\t16384\t4194304",
}
"""What every Pod may set, with the defaults."""
DEFAULTS = SAFE | {
    "fs.file-max": "9223372036854775807",
    "fs.inotify.max_user_instances": "128",
    "fs.inotify.max_user_watches": "65536",
    "fs.mqueue.msg_max": "10",
    "kernel.msgmax": "8192",
    "kernel.msgmnb": "16384",
    "kernel.panic": "10",
    "kernel.panic_on_oops": "1",
    "kernel.pid_max": "32768",
    "kernel.sem": "32000\t1024000000\t500\t32000",
    "kernel.shmall": "18446744073692774399",
    "kernel.shmmax": "18446744073692774399",
    "net.bridge.bridge-nf-call-ip6tables": "1",
    "net.bridge.bridge-nf-call-iptables": "1",
    "net.core.somaxconn": "4096",
    "net.ipv4.ip_forward": "1",
    "net.ipv4.tcp_max_syn_backlog": "512",
    "net.ipv4.tcp_tw_reuse": "2",
    "net.netfilter.nf_conntrack_max": "131072",
    "vm.max_map_count": "1048576",
    "vm.overcommit_memory": "1",
    "vm.swappiness": "60",
}


def parse_value(name: str, text: str) -> str | None:
    """Return a value as the kernel shows it, or None if the kernel refuses it."""
    value = "\t".join(text.split())
    if len(value) > VALUE_MAX or not value.isascii() or "\0" in value:
        return None
    if name == PORT_START:
        return value if value.isdecimal() and int(value) < 1 << 16 else None
    return value if not DEFAULTS.get(name) or NUMBERS.fullmatch(value) else None


class Parameters:
    """The parameters as one container, or a node itself, sees them. `configured` are those in its Pod's spec."""

    def __init__(self, task: Task, disk: Disk, kernel: KernelTables, configured: Mapping[str, str]) -> None:
        self._task, self._disk, self._kernel, self._configured = task, disk, kernel, configured

    def all(self) -> dict[str, str]:
        """Return the values by name."""
        return {name: self.get(name) for name in (*DEFAULTS, *self._configured)}

    def get(self, name: str) -> str:
        """Return the value of a parameter that exists."""
        initial = self._configured[name] if name in self._configured else DEFAULTS[name]
        return self._written().get(self._owner(name), {}).get(name, initial)

    def unprivileged_port_start(self) -> int:
        """Return the first port that any process can listen on."""
        return int(parse_value(PORT_START, self.get(PORT_START)) or 0)

    def write(self, path: str, data: str) -> None:
        """Handle a write to a file below /proc/sys. Raises SystemCallError."""
        name = path.removeprefix("/proc/sys/").replace("/", ".")
        if (value := parse_value(name, data)) is None:
            raise SystemCallError(Errno.EINVAL)
        if value == self.get(name):
            return
        if name != PORT_START:
            self._kernel.warn(self._task, NO_EFFECT.format(name=name))
        owner, sandboxes = self._owner(name), self._disk.sandboxes.records
        written = {key: values for key, values in self._written().items() if key == NODE or key in sandboxes}
        written[owner] = written.get(owner, {}) | {name: value}
        self._disk.notes.put(Sysctls(self._disk.boot, written))

    def _written(self) -> dict[str, dict[str, str]]:
        note = self._disk.note(Sysctls)
        return note.values if note is not None and note.boot == self._disk.boot else {}

    def _owner(self, name: str) -> str:
        pod = self._task.pod
        namespaced = IPC if pod.host_network else IPC + NETWORK
        return pod.id if name.startswith(namespaced) and pod.id in self._disk.sandboxes.records else NODE
