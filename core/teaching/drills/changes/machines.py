"""Describes what the API does not show as objects: the nodes' configuration, and the state of the components.

A field holds the effect of a setting, so a flag, a drop-in and a line in a file can be the same change.
"""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

import orjson

from core.kubernetes.kubelet.startup.options import CLIENT_CA, ENDPOINT, OptionError, all_settings, read_options
from core.kubernetes.runtime.cni import cni_error, cni_file
from core.kubernetes.runtime.containerd import unsimulated_keys
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.systemd.records import (
    ACTIVATING,
    ACTIVE,
    CONTAINERD,
    KUBELET,
    UNITS,
    UnitStates,
    socket_of,
)
from core.kubernetes.runtime.systemd.unit_files import command_of, ignored_settings, load_unit, starts_at_boot
from core.kubernetes.runtime.trees import real_path
from core.lib.kube.controlplane import KUBE_PROXY, is_control_plane
from core.lib.kube.node_pools import NODE_POOLS, POOL_FAULTS, machines_in
from core.lib.kube.objects import Obj
from core.lib.kubeadm import packages, paths
from core.linux.kernel.inodes import SYMLINK, Tree
from core.linux.programs.etcdctl.snapshot_file import MAGIC
from core.models import Component, EtcdMember, Fault, State
from core.simulator.engine.nodes.systemd import Systemd
from core.teaching.drills.baseline import Setting, settings_of
from core.teaching.drills.changes.credentials import (
    certificates_in,
    kubeconfig_fields,
    kubeconfigs_in,
    public_keys,
)
from core.teaching.drills.changes.static_pods import static_pods
from core.teaching.scripts.virtual_cluster import VirtualCluster

KINDS = ("ControlPlane", "Machine", "Kubelet", "StaticPod", "KeyPair", "Kubeconfig", "EtcdSnapshot")
BACKUPS = "/opt/"
PERMANENT = ("/etc/", "/opt/", "/srv/", "/usr/", "/var/lib/", "/root/.kube")
TEMPORARY = re.compile(r"/(?:tmp|dev/shm|run)(?!/systemd/|.*\.sock$)(?:/|$)")
UNTRACKED_CNI_KEYS = frozenset({"name", "cniVersion", "capabilities"})
UNTRACKED_DIRECTIVES = frozenset({"Before", "Requires", "StartLimitInterval", "StartLimitIntervalSec"})
UNTRACKED_OPTIONS = frozenset({"config", "bootstrap-kubeconfig", "v", "logging.verbosity"})


def machine_objects(cluster: VirtualCluster, now: float) -> Iterator[Obj]:
    """Yield the objects of the control plane and of every machine that no node pool manages."""
    rows = list(Component.objects.filter(cluster=cluster.cluster))
    states = dict(EtcdMember.objects.filter(cluster=cluster.cluster).values_list("name", "state"))
    states |= {row.target: row.state for row in rows if not row.node}
    partitions = {" ".join(sorted(ends)): True for ends in Fault.cut_wires(cluster.cluster.pk)}
    components = _halted(states, restarts=cluster.cluster.is_kubeadm)
    yield _object("ControlPlane", "cluster", {"components": components, "partitions": partitions})
    managed = {each["name"] for pool in cluster.all(NODE_POOLS) for each in machines_in(pool)}
    for node in (row.node for row in rows if row.kind == "node" and row.node not in managed):
        yield from _objects_on(node, cluster, {row.kind: row.state for row in rows if row.node == node}, now)


def watched_settings(cluster: VirtualCluster, originals: Sequence[Obj]) -> frozenset[Setting]:
    """Return the settings for the baseline, with the cloud's faults. A fault that is injected again is another one."""
    faults = Fault.active(cluster.cluster.pk, *POOL_FAULTS)
    cloud = {Setting("cloud", "NodePool", row.target.partition("/")[2], f"{row.kind} {row.since}") for row in faults}
    return settings_of(cluster.all, originals) | cloud


def _objects_on(node: str, cluster: VirtualCluster, states: Mapping[str, str], now: float) -> Iterator[Obj]:
    files, settings = NodeFiles(cluster.host.volumes, node), cluster.host.disks[node].settings
    installed = packages.installed(files.read(paths.DPKG_STATUS))
    machine = {
        "power": states["node"],
        "components": _halted(states, restarts=True)
        | _halted({KUBE_PROXY: states[KUBE_PROXY]}, restarts=cluster.cluster.is_kubeadm),
        "units": {unit: _unit_fields(unit, files, cluster.host.systemd) for unit in UNITS},
        "packages": {name: {"version": str(each.version), "held": each.held} for name, each in installed.items()},
        "containerd": {
            "socket": socket_of(settings.socket),
            "cri": settings.has_cri,
            "runtimes": settings.runtimes,
            **dict.fromkeys(unsimulated_keys(files), True),
        },
        "cniPlugins": _cni_plugins(files, settings.cni_directory),
        "linksToTemporaryFiles": dict.fromkeys(_links_to_temporary_files(files.tree), True),
        "resolvConf": (files.read(settings.resolv_conf) or "").split(),
    }
    if files.stat(paths.KUBELET_CONF) and not files.stat(paths.CA):  # kubeadm points every joined node's kubelet at it
        machine["missingFiles"] = {paths.CA: "missing"}
    yield _object("Machine", node, machine)
    with suppress(OptionError, FileNotFoundError):  # the unit's fields show that it cannot start
        yield _object("Kubelet", node, _kubelet_fields(files, now))
    yield from static_pods(files, settings.static_pod_path, now)
    yield from (_object("KeyPair", f"{name}-{node}", fields) for name, fields in certificates_in(files, now))
    if is_control_plane(node):
        yield from (_object("Kubeconfig", f"{name}-{node}", fields) for name, fields in kubeconfigs_in(files, now))
        yield from _etcd_snapshots(files)


def _etcd_snapshots(files: NodeFiles) -> Iterator[Obj]:
    """The second line of a snapshot has its revision."""
    for path, inode in files.tree.items():
        if path.startswith(BACKUPS) and inode.data.startswith(MAGIC.decode()):
            name = f"{path.removeprefix(BACKUPS)}-{files.node}"
            yield _object("EtcdSnapshot", name, {"revision": inode.data.split("\n", 2)[1]})


def _object(kind: str, name: str, fields: Obj) -> Obj:
    return fields | {"kind": kind, "metadata": {"name": name}}


def _halted(states: Mapping[str, str], *, restarts: bool) -> dict[str, str]:
    """A component that has a Pod or a unit may only be waiting for its restart."""
    counted = (State.PAUSED,) if restarts else (State.PAUSED, State.STOPPED)
    return {name: state for name, state in states.items() if state in counted}


def _unit_fields(unit: str, files: NodeFiles, systemd: Systemd) -> Obj:
    disk, definition = systemd.disks[files.node], load_unit(files, unit)
    if (states := disk.note(UnitStates)) is None:  # the machine has never run
        return {}
    active = states.units[unit].active
    has_runtime = states.units[CONTAINERD].active == ACTIVE  # without it, no configuration lets the kubelet start
    restarted = systemd.next_settings(files.node, unit)
    is_current = restarted is not None and replace(restarted, notices=disk.settings.notices) == disk.settings
    return dict.fromkeys(set(ignored_settings(files, definition)) - UNTRACKED_DIRECTIVES, True) | {
        "active": active == ACTIVE or (active == ACTIVATING and restarted is not None),
        "enabled": starts_at_boot(files, unit),
        "restart": definition.restart_after,
        "pendingConfiguration": active == ACTIVE and has_runtime and not is_current,
    }


def _kubelet_fields(files: NodeFiles, now: float) -> Obj:
    options = read_options(command_of(files, load_unit(files, KUBELET))[1:], files)
    fields = {
        name: value
        for name, value in options.values.items()
        if name not in UNTRACKED_OPTIONS and value != all_settings()[name].default
    }
    return fields | {
        CLIENT_CA: options[CLIENT_CA] and public_keys(files.read(options[CLIENT_CA]) or ""),
        ENDPOINT: socket_of(options.endpoint),
        "kubeconfig": kubeconfig_fields(files, options["kubeconfig"] or "", now),
    }


def _links_to_temporary_files(tree: Tree) -> Iterator[str]:
    """Yield the links to configuration or data that a real node loses when it reboots."""
    for path, inode in tree.items():
        if inode.kind == SYMLINK and path.startswith(PERMANENT) and TEMPORARY.match(real_path(tree.get, path) or ""):
            yield path


def _cni_plugins(files: NodeFiles, directory: str) -> str:
    """Return the settings of each plugin."""
    if cni_error(files, directory):
        return ""
    path = cni_file(files, directory)
    config = orjson.loads(files.read(path) or "")
    plugins = config["plugins"] if path.endswith(".conflist") else [config]
    settings = [{key: value for key, value in each.items() if key not in UNTRACKED_CNI_KEYS} for each in plugins]
    return json.dumps(settings, sort_keys=True)
