"""Starts and ends faults on several Pods for an owner, such as a Chaos Mesh object.

Each fault is a row whose `peer` names the owner, so the faults of two owners add up and end independently. The verbs
`clear` and `heal` also end them. Each change is one transaction, and `start` and `end` are idempotent.
"""

import re
import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from functools import cache, partial
from typing import NamedTuple

import orjson
from django.db.models import QuerySet

from core.journal import announce
from core.journal.events import Effect, Intervened
from core.kubernetes.etcd import Group, Transaction
from core.lib.impairments import IMPAIRMENTS, Settings
from core.lib.impairments.settings import INVALID_SETTINGS, ITEMS_MAX, are_valid
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj
from core.lib.kube.services import has_virtual_ip
from core.lib.language import noted
from core.models import KILL_POD, Cluster, ClusterObject, Fault
from core.simulator.faults.acts import NothingToDo
from core.simulator.faults.verbs import ARGUMENT_MAX

PREFIX = "pod/"
OWNER_MAX = 100  # characters, so that `clear KIND OWNER` fits in the argument of a verb
ACTIVE_MAX, ENDED_KEPT = 1000, 5000  # faults of all owners in a cluster
TOO_MANY = noted("the experiments of a cluster can have at most {most} active faults")
SERVICE_HOST = re.compile(
    r"(?:(?P<pod>[^.]+)\.)??(?P<name>[^.]+)\.(?P<namespace>[^.]+)(?:\.svc(?:\.cluster\.local\.?)?)?"
)

Now = Callable[[Cluster], float]
Reader = Callable[[str, str], Obj | None]


class PodFault(NamedTuple):
    """An impairment of the Pod `namespace/name`.

    Its `settings.peers` can also be `pod/NAMESPACE/NAME` and the host names of Services.
    """

    kind: str
    pod: str
    amount: float = 0.0
    settings: Settings = Settings()


def owner_label(owner: str) -> str:
    """Return the name of an owner as the rows store it."""
    label = "-".join(owner.split())
    return label if len(label) <= OWNER_MAX else f"{label[: OWNER_MAX - 9]}-{zlib.crc32(owner.encode()):08x}"


def owners(cluster_id: int) -> set[str]:
    """Return the labels of the owners that have active faults."""
    return set(_owned(cluster_id).values_list("peer", flat=True))


def start(cluster: Cluster, owner: str, faults: Sequence[PodFault], *, by: str = "", now: Now) -> list[str]:
    """Start the faults whose Pods exist, and return those Pods. Raises NothingToDo for invalid or too many faults."""
    for fault in faults:
        _check(fault)
    label, read = owner_label(owner), cache(partial(_read, cluster))
    with _transaction(cluster, now) as transaction:
        active = set(_owned(cluster.pk).filter(peer=label).values_list("kind", "target"))
        added = sum((fault.kind, PREFIX + fault.pod) not in active for fault in faults)
        if _owned(cluster.pk).count() + added > ACTIVE_MAX:
            raise NothingToDo(TOO_MANY.format(most=ACTIVE_MAX))
        rows = [row for fault in faults if (row := _row_of(transaction, label, fault, read))]
        new = [row for row in rows if (row.kind, row.target) not in active]
        Fault.objects.bulk_create(new)
        _record(transaction, new, by, is_active=True)
    return list(dict.fromkeys(row.target.removeprefix(PREFIX) for row in rows))


def end(cluster: Cluster, owner: str, *, by: str = "", now: Now) -> int:
    """End the faults of an owner, and return their number."""
    with _transaction(cluster, now) as transaction:
        rows = list(_owned(cluster.pk).filter(peer=owner_label(owner)))
        _end(transaction, rows, by)
    return len(rows)


def end_for_deleted_pods(cluster: Cluster, now: Now) -> None:
    """End the owned faults whose Pods no longer exist, so that a new Pod with the same name does not inherit them."""
    with _transaction(cluster, now) as transaction:
        _end(transaction, [row for row in _owned(cluster.pk) if _is_deleted(cluster, row)], "")


def kill_containers(cluster: Cluster, containers: Mapping[str, Iterable[str]], *, by: str = "", now: Now) -> None:
    """Ask the nodes to kill the named containers of each Pod. Without names, they kill all of its containers."""
    with _transaction(cluster, now) as transaction:
        for pod, names in containers.items():
            if len(target := PREFIX + pod) <= ARGUMENT_MAX:
                settings = Settings(containers=tuple(names)).to_row()
                cluster.faults.create(
                    kind=KILL_POD, target=target, peer=by[:ARGUMENT_MAX], settings=settings, since=transaction.now
                )
        transaction.cluster.increment_topology()


@contextmanager
def _transaction(cluster: Cluster, now: Now) -> Iterator[Transaction]:
    with Group(cluster.pk, now).transaction() as transaction:
        before = transaction.cluster.topology
        yield transaction
        _delete_oldest(cluster)
    announce(transaction, topology=transaction.cluster.topology != before)


def _delete_oldest(cluster: Cluster) -> None:
    """Limit the ended faults, because a Schedule can add hundreds each second. Only this module writes settings."""
    ended = cluster.faults.filter(healed__isnull=False, settings__isnull=False)
    for last in ended.order_by("-pk").values_list("pk", flat=True)[ENDED_KEPT : ENDED_KEPT + 1]:
        ended.filter(pk__lte=last).delete()


def _owned(cluster_id: int) -> QuerySet[Fault]:
    return Fault.open(cluster_id).filter(kind__in=IMPAIRMENTS, target__startswith=PREFIX).exclude(peer="")


def _check(fault: PodFault) -> None:
    impairment = IMPAIRMENTS[fault.kind]
    if not impairment.accepts(fault.amount):
        raise NothingToDo(noted("{fault} is outside the supported range", fault=impairment.describe(fault.amount)))
    if not are_valid(fault.settings.to_row()):
        raise NothingToDo(INVALID_SETTINGS)


def _read(cluster: Cluster, resource: str, key: str) -> Obj | None:
    namespace, _, name = key.partition("/")
    row = ClusterObject.objects.filter(cluster=cluster, resource=resource, namespace=namespace, name=name).first()
    return orjson.loads(row.value) if row else None


def _row_of(transaction: Transaction, owner: str, fault: PodFault, read: Reader) -> Fault | None:
    """Return None if the Pod is missing, or has no network namespace of its own for a network fault."""
    pod, target = read("pods", fault.pod), PREFIX + fault.pod
    if pod is None or len(target) > ARGUMENT_MAX or (IMPAIRMENTS[fault.kind].apply and pod["spec"].get("hostNetwork")):
        return None
    peers = tuple(address for peer in fault.settings.peers for address in _resolve(peer, read))
    if len(peers) > ITEMS_MAX:
        raise NothingToDo(INVALID_SETTINGS)
    settings = replace(fault.settings, peers=peers, uid=pod["metadata"]["uid"])
    return Fault(
        cluster_id=transaction.cluster.pk,
        kind=fault.kind,
        target=target,
        peer=owner,
        amount=fault.amount,
        settings=settings.to_row(),
        since=transaction.now,
    )


def _resolve(peer: str, read: Reader) -> list[str]:
    """Replace a name with its current addresses, as an ipset stores them. A name without any matches no packet."""
    host, colon, port = peer.partition(":")
    addresses = []
    if host.startswith(PREFIX) and (pod := read("pods", host.removeprefix(PREFIX))):
        addresses = [pod["status"].get("podIP") or host]
    elif found := SERVICE_HOST.fullmatch(host):
        addresses = _service_addresses(f"{found['namespace']}/{found['name']}", found["pod"], read)
    return [address + colon + port for address in addresses or [host]]


def _service_addresses(key: str, hostname: str | None, read: Reader) -> list[str]:
    service = read("services", key)
    if service and has_virtual_ip(service) and not hostname:
        return [service["spec"]["clusterIP"]]
    subsets = (read("endpoints", key) or {}).get("subsets") or ()
    ready = (each for subset in subsets for each in subset.get("addresses") or ())
    return [each["ip"] for each in ready if hostname in (None, each.get("hostname"))]


def _is_deleted(cluster: Cluster, row: Fault) -> bool:
    pod = _read(cluster, "pods", row.target.removeprefix(PREFIX))
    return pod is None or pod["metadata"]["uid"] != Settings.from_row(row.settings).uid


def _end(transaction: Transaction, rows: Sequence[Fault], by: str) -> None:
    Fault.objects.filter(pk__in=[row.pk for row in rows]).update(healed=transaction.now)
    _record(transaction, rows, by, is_active=False)


def _record(transaction: Transaction, rows: Sequence[Fault], by: str, *, is_active: bool) -> None:
    """Write one journal event for each kind and owner."""
    groups = group_by(rows, lambda row: (row.kind, row.peer))
    for group in groups.values():
        transaction.record(_event(group, by, is_active))
    if rows:
        transaction.cluster.increment_topology()


def _event(rows: Sequence[Fault], by: str, is_active: bool) -> Intervened:
    first, impairment = rows[0], IMPAIRMENTS[rows[0].kind]
    place = impairment.place(first.target, first.peer)
    if len(rows) > 1:
        place = noted("{count} Pods selected by {owner}", count=len(rows), owner=first.peer)
    if is_active:
        verb, argument, message = impairment.verb, impairment.format(first.amount), impairment.injected
    else:
        verb, argument, message = "clear", f"{first.kind} {first.peer}", impairment.cleared
    message = message.format(fault=impairment.describe(first.amount), place=place)
    effects = tuple(Effect(row.kind, row.target, row.peer, is_active, row.amount) for row in rows)
    return Intervened(verb, first.target, argument, by, message, effects)
