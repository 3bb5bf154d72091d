"""The workstation's files: Debian, as in a container, with the client programs and the home directory."""

from collections.abc import Iterable
from dataclasses import replace
from functools import cache

from core.kubernetes.kubelet.node import internal_ip
from core.kubernetes.runtime.devices import DEVICE_FILES
from core.kubernetes.runtime.layers import base_layer, build, release_of
from core.linux.kernel.inodes import DEVICE, PLAIN_DIRECTORY, GeneratedTree, Inode, Layer
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.kernel.spec import DEBIAN, Mount, Spec
from core.linux.programs.accounts import GROUP, PASSWD
from core.linux.programs.openssl import config as openssl_config
from core.linux.programs.resolver import STUB_SERVER
from core.linux.programs.shell.flavors import names
from core.terminal.workstation.addons import addon_files

USER, UID, HOSTNAME = "learner", 1000, "workstation"
HOME = f"/home/{USER}"
NAME_SERVER = STUB_SERVER
SUDO = "node/sudo"
TOOLS = names(
    "ab column curl envsubst hexdump htpasswd jq killall less man nc openssl pgrep pkill ps telnet tree watch wget xxd yq"
)
REPLACED_BUILTINS = names("builtin complete help history")
CLIENT = "client/"  # starts the kernel's name of each program in `programs.py`
BASHRC = r"""PS1='\[\e[34m\]\w\[\e[0m\]\$ '
alias ll='ls -l'
"""


def spec_of(home: Mount, clients: Iterable[str], nodes: Iterable[str], mounts: Iterable[Mount] = ()) -> Spec:
    """Describe a workstation to the kernel. `nodes` are the names for /etc/hosts."""
    hosts = f"127.0.0.1\tlocalhost {HOSTNAME}\n" + "".join(f"{internal_ip(name)}\t{name}\n" for name in nodes)
    base, tools = _layers(tuple(clients))
    descriptors = GeneratedTree(_descriptor, lambda directory: ["0", "1", "2"])
    return Spec(
        name=HOSTNAME,
        image=HOSTNAME,
        family=DEBIAN,
        hostname=HOSTNAME,
        env={"PATH": DEFAULT_PATH, "HOME": HOME, "USER": USER, "HOSTNAME": HOSTNAME, "SHELL": "/bin/bash"},
        layers=(base, tools, _hosts_layer(hosts, base)),
        mounts=(
            home,
            *mounts,
            Mount("/dev/fd", "kernel", lambda: descriptors, "proc", "proc", read_only=True, capacity=0),
        ),
        capacity=4 << 20,
        cwd=HOME,
        uid=UID,
        gid=UID,
        groups=(UID,),
        capabilities=frozenset({"CAP_CHOWN", "CAP_DAC_OVERRIDE", "CAP_FOWNER", "CAP_KILL"}),
        replaced_builtins=REPLACED_BUILTINS,
        explains_missing_programs=True,
    )


@cache
def _layers(clients: tuple[str, ...]) -> tuple[Layer, Layer]:
    base = base_layer("debian", release_of("debian", ()))
    executables = {f"/usr/bin/{name}": name for name in TOOLS}
    executables |= {f"/usr/local/bin/{name}": CLIENT + name for name in clients}
    executables["/usr/bin/sudo"] = SUDO
    files = {
        PASSWD: f"{base.tree[PASSWD].data}{USER}:x:{UID}:{UID}::{HOME}:/bin/bash\n",
        GROUP: f"{base.tree[GROUP].data}{USER}:x:{UID}:\n",
        "/etc/hostname": f"{HOSTNAME}\n",
        "/etc/resolv.conf": f"nameserver {NAME_SERVER}\noptions attempts:1\n",
        "/etc/bash.bashrc": BASHRC,
        openssl_config.DEFAULT_PATH: openssl_config.DEFAULT,
        "/etc/profile": ". /etc/bash.bashrc\n",
    }
    files |= addon_files()
    return base, Layer(HOSTNAME, build([{"executables": executables, "files": files}], base.tree) | DEVICE_FILES)


def _hosts_layer(hosts: str, base: Layer) -> Layer:
    """The learner owns the file, so that the page's editor can save it."""
    tree = build([{"files": {"/etc/hosts": hosts}}], base.tree)
    return Layer("hosts", tree | {"/etc/hosts": replace(tree["/etc/hosts"], uid=UID)})


def _descriptor(path: str) -> Inode | None:
    name = path[1:]
    if not name:
        return PLAIN_DIRECTORY
    return Inode(DEVICE, f"fd/{int(name)}", 0o666) if name.isascii() and name.isdecimal() and len(name) < 5 else None
