"""The files in /dev that every process has."""

from core.kernel.calls.files import HARDWARE
from core.kernel.inodes import DEVICE, SYMLINK, Inode, Layer, with_parents

DEVICES = {name: name for name in ("null", "zero", "full", "random", "urandom", "tty")}
DEVICES |= {"stdin": "fd/0", "stdout": "fd/1", "stderr": "fd/2"}
DEVICE_FILES = {f"/dev/{name}": Inode(DEVICE, device, 0o666) for name, device in DEVICES.items()}
RUNTIME_LAYER = Layer(
    "container runtime", with_parents(DEVICE_FILES | {"/dev/fd": Inode(SYMLINK, "/proc/self/fd", 0o777)})
)
"""Lies above the layers of every image."""
NODE_DEVICES = ("fuse", "kmsg", "loop-control", "loop0", "mem", "net/tun", "port", "rtc0", "ttyS0", "vda", "vda1")
PRIVILEGED_LAYER = Layer(
    RUNTIME_LAYER.name,
    with_parents({**RUNTIME_LAYER.tree, **{f"/dev/{name}": Inode(DEVICE, HARDWARE, 0o660) for name in NODE_DEVICES}}),
)
"""Takes its place on a node and in a privileged container."""
