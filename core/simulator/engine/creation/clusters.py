"""Creates and deletes clusters, including their initial rows, bootstrap objects and kubeconfig."""

import secrets
import threading
from collections.abc import Collection, Iterable
from contextlib import suppress
from functools import lru_cache

from django.conf import settings
from django.db import IntegrityError, transaction
from django.dispatch import Signal

from core.journal import announce_creation, announce_end
from core.kubernetes.apiserver.access.bootstrap import bootstrap_objects
from core.kubernetes.apiserver.http.authority import authority_pem
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.etcd.members import initial_members
from core.kubernetes.runtime.descriptions.configmaps import KIT, SERVER, shared_configmaps
from core.lib.kube.addons import ADDONS
from core.lib.kube.aliases import Aliases, aliases_in
from core.lib.kube.cluster_options import NO_OPTIONS, ClusterOptions
from core.lib.kube.controlplane import API_ADDRESS
from core.lib.kube.errors import ApiError
from core.lib.kube.node_pools import addon_objects
from core.lib.kube.objects import Obj, clone
from core.lib.kube.requests import APISERVER, Request
from core.lib.kube.resources import find_by_kind
from core.lib.kubeadm.objects import init_objects
from core.lib.language import noted
from core.models import ArchivedRun, Cluster, Component, EtcdMember, maker
from core.models.store import store
from core.models.turns import turn
from core.simulator.engine import pacing
from core.simulator.engine.clock import Clock, ManualClock, WallClock, wall_time
from core.simulator.engine.creation import kubeadm_init, prepared
from core.simulator.engine.creation.node_pools import create_pools, first_pools
from core.simulator.engine.creation.server_images import read_descriptions
from core.simulator.engine.history import checkpoints
from core.simulator.engine.lifecycle import kubeconfigs
from core.simulator.engine.lifecycle.checkpoint import empty
from core.simulator.engine.lifecycle.shape import (
    CONTROL_PLANE,
    MEMBERS,
    NAME_MAX,
    NAME_PATTERN,
    SEEDS,
    TAKEN,
    WORKERS,
    BadCluster,
    NameTaken,
    check_name,
    check_options,
    check_shape,
    control_plane_rows,
    worker_rows,
)
from core.simulator.engine.nodes.provisioning import config_of

__all__ = [
    "CONTROL_PLANE", "MEMBERS", "NAME_MAX", "NAME_PATTERN", "SEEDS", "TAKEN", "WORKERS",
    "BadCluster", "check", "check_name", "check_shape", "create", "delete",
]  # fmt: skip

BAD_ADDON = noted("unknown add-on {addon!r}; choose from: {names}")
REPLACEABLE_KINDS = ("StorageClass", "IngressClass", "CSIDriver")  # their fields are immutable
PREPARED_MAX = 16  # shapes whose prepared state a process keeps

_preparing = threading.Lock()
Objects = Iterable[tuple[str, Obj]]  # each with its resource

deleting = Signal()  # sent with `cluster_id` in the transaction, while the cluster still has its objects


def create(
    name: str,
    *,
    members: int = 3,
    workers: int = 3,
    profile: str = "classroom",
    seed: int = 0,
    layout: str = "managed",
    without: Collection[str] = (),
    options: ClusterOptions = NO_OPTIONS,
    start: float | None = None,
    clock: Clock | None = None,
    has_kubeconfig: bool = True,
    known_images_only: bool = False,
    configmaps: Iterable[Obj] = (),
    manifests: Collection[Obj] = (),
    is_prepared: bool = False,
) -> Cluster:
    """A new cluster with its etcd members, components and first objects. Raises BadCluster.

    without   add-ons to leave out (`core.lib.kube.addons`)
    start     virtual time it begins at (seconds since the Unix epoch); default: the wall clock
    known_images_only  an image that is neither in the catalog nor described cannot be pulled
    configmaps  more ConfigMaps that it starts with
    manifests   the objects of its exercise, of which this function creates only the node pools. It leaves out a
                built-in object of the REPLACEABLE_KINDS if they have one with its name.
    is_prepared  a `managed` cluster without `options` starts from the prepared state of its shape (`prepared.py`)
    """
    check(name, members, workers, profile, seed, layout)
    check_options(options, members, workers, layout, _missing_addons(without))
    images = _extra_objects(configmaps, options, known_images_only=known_images_only)
    pools = first_pools(options, workers, manifests)
    workers = 0 if pools else workers  # those outside any pool
    fields = {"profile": profile, "without": _missing_addons(without)}
    state, classes = None, [obj for obj in manifests if obj.get("kind") in REPLACEABLE_KINDS]
    is_plain = layout == Cluster.Layout.MANAGED and options == NO_OPTIONS and not classes
    if is_prepared and is_plain and not _aliases(images).nodes:
        with turn(), _preparing:  # in this order, because a caller can hold the turn
            state = _prepare(workers, authority_pem(settings.DATA_DIR), **fields)
    wall = wall_time()
    begins = wall if start is None else start
    with turn(), transaction.atomic():  # a worker that saw only some of the first objects would create the others too
        cluster = _create_row(name, layout, seed, begins, wall, option_fields=options.as_fields(), **fields)
        if clock is None:
            pacing.begin(cluster, wall)
        if state is None:
            _bootstrap(cluster, members, workers, images, clock or WallClock(), classes)
        else:
            EtcdMember.objects.bulk_create(initial_members(cluster, members))
            state.apply(cluster)
            _create_objects(cluster, images, clock or WallClock())
        create_pools(cluster, [] if cluster.is_kubeadm else pools)  # kubeadm boots the control plane first
    if cluster.is_kubeadm:
        _init_with_kubeadm(cluster, members, workers, clock, images, pools, classes)
    cluster.refresh_from_db()
    announce_creation(cluster)
    if has_kubeconfig:
        kubeconfigs.keep_quietly(cluster)
    return cluster


def _extra_objects(configmaps: Iterable[Obj], options: ClusterOptions, *, known_images_only: bool) -> Objects:
    shared = shared_configmaps(SERVER, read_descriptions(settings.IMAGES), known_images_only=known_images_only)
    images = [("configmaps", configmap) for configmap in (*shared, *configmaps)]
    if options.autoscale and _aliases(images).nodes:
        raise BadCluster(noted("autoscale does not work with a kit that renames nodes"))
    addon = map(clone, addon_objects() if options.autoscale else ())
    return images + [(row.name, obj) for obj in addon if (row := find_by_kind(obj["apiVersion"], obj["kind"]))]


def _create_row(name: str, layout: str, seed: int, begins: float, wall: float, **fields: object) -> Cluster:
    try:
        return Cluster.objects.create(
            name=name,
            owner_id=maker.get(),
            layout=layout,
            seed=seed,
            started=begins,
            clock_base=begins,
            clock_anchor=wall,
            paused=layout == Cluster.Layout.KUBEADM,
            **fields,
        )
    except IntegrityError:
        raise NameTaken(TAKEN.format(name=name)) from None  # another request has just created it


@lru_cache(PREPARED_MAX)
def _prepare(workers: int, authority: bytes, **fields: str) -> prepared.PreparedState:
    """Boot a cluster that no other transaction sees. `authority` is in the cache key because `kube-root-ca.crt` has it."""
    with transaction.atomic():
        cluster = _create_row(secrets.token_hex(16), Cluster.Layout.MANAGED, 0, prepared.TIME, wall_time(), **fields)
        _bootstrap(cluster, 1, workers, [], ManualClock(prepared.TIME))
        state = prepared.PreparedState(cluster)
        delete(cluster)
    return state


def _bootstrap(
    cluster: Cluster, members: int, workers: int, images: Objects, clock: Clock, classes: Collection[Obj] = ()
) -> None:
    EtcdMember.objects.bulk_create(initial_members(cluster, members))
    Component.objects.bulk_create(control_plane_rows(cluster, members))
    if not cluster.is_kubeadm:
        Component.objects.bulk_create(worker_rows(cluster, workers, _aliases(images)))
        built_in = _without(bootstrap_objects(without=cluster.missing_addons), classes)
        _create_objects(cluster, [*built_in, *images], clock)


def _without(objects: Objects, replacements: Collection[Obj]) -> Objects:
    names = {(obj["kind"], str(obj.get("metadata", {}).get("name"))) for obj in replacements}
    return [(resource, obj) for resource, obj in objects if (obj["kind"], obj["metadata"]["name"]) not in names]


def _aliases(images: Objects) -> Aliases:
    return aliases_in(next((obj for _, obj in images if obj["metadata"]["name"] == KIT), None))


def _missing_addons(without: Collection[str]) -> str:
    for addon in without:
        if addon not in ADDONS:
            raise BadCluster(BAD_ADDON.format(addon=addon[:NAME_MAX], names=", ".join(ADDONS)))
    return ",".join(addon for addon in ADDONS if addon in without)


def _init_with_kubeadm(
    cluster: Cluster,
    members: int,
    workers: int,
    clock: Clock | None,
    images: Objects,
    pools: list[Request],
    classes: Collection[Obj],
) -> None:
    """Boot the control plane of a paused cluster, add the workers, and start the clock."""
    config = config_of(cluster)
    try:
        built_in = _without(bootstrap_objects(API_ADDRESS, without=cluster.missing_addons), classes)
        objects = [*built_in, *init_objects(config), *images]
        _create_objects(cluster, objects, ManualClock(config.created))
        kubeadm_init.boot(cluster, members, (clock or WallClock()).wall)
        create_pools(cluster, pools)
        kubeadm_init.start(cluster, workers, _aliases(images))
    except BaseException:
        delete(cluster)
        raise
    if clock is None:  # so that *Reset* can undo the very first edit on a node
        checkpoints.keep(cluster, checkpoints.Why.BEGUN)


def _create_objects(cluster: Cluster, objects: Objects, clock: Clock) -> None:
    requests = [
        Request("create", resource, obj["metadata"].get("namespace", ""), body=obj, user=APISERVER)
        for resource, obj in objects
    ]
    for answer in ApiServer(cluster.pk, clock.now).execute(requests) if requests else ():
        if isinstance(answer, ApiError):
            raise answer


def check(name: str, members: int, workers: int, profile: str, seed: int = 0, layout: str = "managed") -> None:
    """Raise BadCluster with one clear sentence when such a cluster cannot be: for the form, the command line and the API."""
    check_name(name)
    check_shape(members, workers, profile, seed, layout)


def delete(cluster: Cluster) -> None:
    """Delete a cluster and everything in it, at one stroke: nobody writes into it meanwhile, or sees half of it."""
    pk = cluster.pk
    with suppress(Cluster.DoesNotExist), store.transaction(pk):
        ArchivedRun.archive(pk, wall_time())
        deleting.send(Cluster, cluster_id=pk)
        empty(cluster)
        cluster.delete()
    kubeconfigs.drop(cluster.name)
    announce_end(pk)
