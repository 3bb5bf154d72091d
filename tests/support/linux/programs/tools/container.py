"""A container with every file and process tool, in the flavor of its image."""

from core.linux.kernel.inodes import EXECUTABLE
from tests.support.linux.kernel.node import Node

BUSYBOX, GNU = "busybox", "debian"
SELDOM_INSTALLED = (
    "ps top free uptime pgrep pkill killall watch sysctl tree findmnt envsubst flock "
    "stress tini dumb-init gosu su-exec apk pip nano openssl htpasswd man column yq"
)


def container(image=BUSYBOX, node=None, **config):
    box = (node or Node()).idle(image, **config)
    for name in SELDOM_INSTALLED.split():
        box.write(f"/usr/local/bin/{name}", EXECUTABLE + name, 0o755)
    return box
