"""What the container runtime tells the kernel about a container. None of it is stored with the processes."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from core.lib.kube.cluster_options import ClusterOptions
from core.linux.kernel.inodes import Layer, Tree
from core.linux.kernel.limits import INODES_MAX

BUSYBOX, DEBIAN = "busybox", "debian"
"""Whose shell and tools an image has. Their messages differ."""


@dataclass(slots=True)  # read-only, but not frozen: each container builds eight, which would take five times as long
class Mount:
    """A file system that is mounted at `path`.

    name        where its files come from, as the file browser shows it;  device, type  as `mount` shows them
    tree        returns its files, which the kernel changes in place;  root  the path in it that is mounted
    source      equal for mounts of the same files;  capacity  in bytes
    on_change   is called before each change, to tell the other containers that mount it
    is_generated  `tree` can differ without a change, as for /proc
    inodes_max  how many files it holds;  when_full  the simulator's message if they or the capacity are used up
    chroot      for a mount of a node's whole file system, returns the spec of a process that makes it its root
    write       receives the path and the data of a write to a generated file whose mode allows it
    """

    path: str
    name: str
    tree: Callable[[], Tree]
    device: str = "/dev/vda1"
    type: str = "ext4"
    root: str = "/"
    source: str = ""
    read_only: bool = False
    capacity: int = 100 << 30
    on_change: Callable[[], None] = lambda: None
    is_generated: bool = False
    inodes_max: int = INODES_MAX
    when_full: str = ""
    chroot: Callable[[], Spec] | None = None
    write: Callable[[str, str], None] | None = None

    @property
    def is_memory(self) -> bool:
        """Whether its files count toward the container's memory limit."""
        return self.type == "tmpfs"


@dataclass(frozen=True, slots=True)
class Spec:
    """A container's image, user, limits and mounts.

    image, family   the image's full name, and whose tools it has
    layers          of the root file system, from the bottom up;  writable  paths that a read-only root does not cover
    capabilities    that root has;  ports  on which a stand-in server listens
    any_port_except  if set, a stand-in server also accepts every port but these
    completes       an end is expected of the container;  is_batch  it is an init container or a Job's
    fallback        returns the program for a command that is not in the image's files, or None if the image lacks it
    application     what the catalog says about the image's own server (`core/kubernetes/runtime/catalogue.toml`)
    reserve         returns whether the cluster can store that many more bytes of files
    settings        the Pod's `cluster-viz.dev/` annotations
    replaced_builtins  shell builtins in whose place the executable of the same name runs
    explains_missing_programs  whether a notice of the simulator follows "command not found"
    root            on a node, the file system that takes the place of the writable layer
    blocked_calls   by seccomp, each with its error number;  unreadable, unwritable  path patterns that AppArmor denies
    unprivileged_port_start   returns the first port that needs no CAP_NET_BIND_SERVICE
    published_layers   those of the base image, before any build changed them (`trusted_programs.py`)
    """

    name: str
    image: str
    family: str
    hostname: str
    env: Mapping[str, str]
    layers: Sequence[Layer]
    mounts: Sequence[Mount] = ()
    read_only: bool = False
    writable: Sequence[str] = ("/dev",)
    capacity: int = 100 << 30
    cwd: str = "/"
    uid: int = 0
    gid: int = 0
    groups: Sequence[int] = (0,)
    capabilities: frozenset[str] = frozenset()
    cpu_limit: int | None = None
    memory_limit: int | None = None
    ports: Sequence[int] = ()
    any_port_except: Sequence[int] | None = None
    completes: bool = False
    is_batch: bool = False
    fallback: Callable[[str], str | None] = lambda command: None
    application: Mapping[str, Any] = field(default_factory=dict)
    reserve: Callable[[int], bool] = lambda size: True
    settings: Mapping[str, float] = field(default_factory=dict)
    replaced_builtins: frozenset[str] = frozenset()
    explains_missing_programs: bool = field(default=False, kw_only=True)
    root: Mount | None = None
    blocked_calls: Mapping[str, int] = field(default_factory=dict)
    unreadable: Sequence[str] = ()
    unwritable: Sequence[str] = ()
    unprivileged_port_start: Callable[[], int] = lambda: 0
    published_layers: Sequence[Layer] = ()
    options: Callable[[], ClusterOptions] = ClusterOptions
