"""Gives a kit to a class or a cluster, and deletes the kits that nothing uses.

A cluster names its kit in the ConfigMap that also holds the kit's image descriptions, so forks and checkpoints keep both.
A student's cluster follows its class.
"""

from contextlib import suppress

import orjson
from django.db.models import ProtectedError, QuerySet

from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.runtime.descriptions.configmaps import DIGEST_KEY, KIT, SHARED_NAMESPACE, shared_configmaps
from core.lib.kube import aliases
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import APISERVER, Request
from core.lib.language import marked, tr
from core.models import Cluster, ClusterObject, Course, HomeFile, StoredKit
from core.models.cluster_ownership import ownership_of
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.terminal.kits.aliases import for_exercise
from core.terminal.kits.kit import Kit
from core.terminal.kits.storage import find

EMPTY_CLUSTER = "cluster"  # the kind of assignment in which students follow the course itself
GRACE_SECONDS = 3600.0  # for which an unused kit stays, because an open terminal may still have it
MISSING = marked("this cluster uses a course kit that this server lacks; add its files with `cluster-viz kit attach`")


def kit_configmaps(digest: str | None, *, is_exercise: bool = False) -> list[Obj]:
    """Return the ConfigMap that gives a cluster a stored kit, or nothing without a digest."""
    if not digest:
        return []
    images, names = StoredKit.objects.values_list("images", "aliases").get(pk=digest)
    if is_exercise:
        names = for_exercise(aliases.decode_aliases(names)).encode()
    more = {aliases.KEY: names} if names else {}
    return shared_configmaps(KIT, images, more={DIGEST_KEY: digest, **more})


def attach_to_class(course: Course, digest: str | None) -> None:
    """Replace or remove the kit of a class."""
    with turn():
        StoredKit.objects.filter(pk=course.kit_id or "").update(used=WallClock().wall())
        Course.objects.filter(pk=course.pk).update(kit=digest)


def attach_to_cluster(cluster: Cluster, digest: str | None) -> None:
    """Replace or remove the kit of a cluster. Raises ApiError."""
    ownership = ownership_of(cluster.pk)
    is_empty_cluster = ownership and ownership.work and ownership.work.classroom.kind == EMPTY_CLUSTER
    is_exercise = ownership is not None and ownership.is_for_students and not is_empty_cluster
    configmaps = kit_configmaps(digest, is_exercise=is_exercise)
    requests = [Request("create", "configmaps", SHARED_NAMESPACE, body=body, user=APISERVER) for body in configmaps]
    if _configmaps().filter(cluster=cluster).exists():
        requests.insert(0, Request("delete", "configmaps", SHARED_NAMESPACE, KIT, user=APISERVER))
    for response in ApiServer(cluster.pk, WallClock().now).execute(requests):
        if isinstance(response, ApiError):
            raise response


def current_kit(cluster: Cluster) -> Kit | None:
    """Return a cluster's kit. If the class has changed its kit, also update the cluster's image descriptions."""
    digest = next(iter(_digests(_configmaps().filter(cluster=cluster))), None)
    ownership = ownership_of(cluster.pk)
    if ownership and ownership.course and ownership.is_for_students:
        of_class = ownership.course.kit_id
        if of_class != digest and ownership.team is None:  # teams keep the images with which they all started
            with suppress(ApiError):  # without a quorum, the files still work
                attach_to_cluster(cluster, of_class)
        digest = of_class
    return find(digest) if digest else None


def missing_kit_notice(cluster: Cluster) -> str:
    """Return a message if the cluster's kit is not stored here, or nothing. A cluster file only names its kit."""
    digests = _digests(_configmaps().filter(cluster=cluster))
    return tr(MISSING) if digests and not StoredKit.objects.filter(pk__in=digests).exists() else ""


def delete_unused_kits() -> None:
    """Delete the kits to which no class, cluster or home directory refers."""
    unused = StoredKit.objects.filter(used__lt=WallClock().wall() - GRACE_SECONDS).only("pk")
    for model in (Course, HomeFile):
        unused = unused.exclude(pk__in=model.objects.filter(kit__isnull=False).values("kit"))
    if unused.exists():
        with suppress(ProtectedError), turn():
            unused.exclude(pk__in=_digests(_configmaps())).delete()


def _configmaps() -> QuerySet[ClusterObject]:
    return ClusterObject.objects.filter(resource="configmaps", namespace=SHARED_NAMESPACE, name=KIT)


def _digests(configmaps: QuerySet[ClusterObject]) -> set[str]:
    values = configmaps.values_list("value", flat=True)
    digests = ((orjson.loads(value).get("data") or {}).get(DIGEST_KEY, "") for value in values)
    return {digest for digest in digests if digest.isalnum()}
