"""The files in /dev and /sys that every process has."""

from core.linux.kernel.calls.files import HARDWARE
from core.linux.kernel.inodes import DEVICE, DIRECTORY, FILE, SYMLINK, Inode, Layer, with_parents

DEVICES = {name: name for name in ("null", "zero", "full", "random", "urandom", "tty")}
DEVICES |= {"stdin": "fd/0", "stdout": "fd/1", "stderr": "fd/2"}
DEVICE_FILES = {f"/dev/{name}": Inode(DEVICE, device, 0o666) for name, device in DEVICES.items()}
OTHER_FILES = {
    "/dev/core": Inode(SYMLINK, "/proc/kcore", 0o777),
    "/dev/fd": Inode(SYMLINK, "/proc/self/fd", 0o777),
    "/dev/mqueue": Inode(DIRECTORY, mode=0o1777),
    "/dev/ptmx": Inode(SYMLINK, "pts/ptmx", 0o777),
    "/dev/pts/ptmx": Inode(DEVICE, HARDWARE, 0o666),
    "/sys/class/net/eth0/operstate": Inode(FILE, "up\n", 0o444),
    "/sys/class/net/lo/operstate": Inode(FILE, "unknown\n", 0o444),
}
RUNTIME_LAYER = Layer("container runtime", with_parents(DEVICE_FILES | OTHER_FILES))
"""Lies above the layers of every image."""
NODE_DEVICES = ("fuse", "kmsg", "loop-control", "loop0", "mem", "net/tun", "port", "rtc0", "ttyS0", "vda", "vda1")
PRIVILEGED_LAYER = Layer(
    RUNTIME_LAYER.name,
    with_parents({**RUNTIME_LAYER.tree, **{f"/dev/{name}": Inode(DEVICE, HARDWARE, 0o660) for name in NODE_DEVICES}}),
)
"""Takes its place on a node and in a privileged container."""
