"""Edits a node's files, and restarts its systemd units."""

from core.kubernetes.runtime.node_files import NodeFiles
from tests.support.kubernetes.kubelet.static_pods import NODE, write


def read(world, path):
    return NodeFiles(world.host.volumes, NODE).read(path)


def edit(world, path, old, new):
    text = read(world, path)
    assert old in text
    write(world, {path: text.replace(old, new)}, 0)


def restart(world, unit="kubelet", seconds=1):
    error = world.host.systemd.restart(NODE, unit)
    world.run(seconds)
    return error
