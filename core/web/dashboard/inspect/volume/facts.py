"""A claim and its volume are two objects about one thing: whichever is asked for, both are read."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Kind
from core.analysis.references.table import references_of
from core.analysis.why.claim import blocking_attachment
from core.lib.kube.objects import Key, Obj, is_deleting, is_true, key_of
from core.lib.kube.storage import (
    ATTACHMENTS,
    CLAIMS,
    CLASSES,
    VOLUMES,
    claimed_by,
    class_of,
    driver_of,
    mounted_on,
    phase_of,
    unique_name,
)
from core.web.dashboard.inspect.events import Event, events_of
from core.web.dashboard.inspect.pod.brief import Brief, brief
from core.web.dashboard.inspect.silence import unreachable_nodes


@dataclass(frozen=True, slots=True)
class Place:
    """A machine that has the volume, gets it or loses it.

    is_mounted   its kubelet reports that it uses it;  is_heard  and would correct that
    name         of the VolumeAttachment
    """

    name: str
    node: str
    is_attached: bool
    is_leaving: bool = False
    is_mounted: bool = False
    is_heard: bool = True


@dataclass(frozen=True, slots=True)
class Storage:
    """
    claim, volume    their names; one of them may be missing, and then its phase is empty
    size             what there is, or else what is asked for;  grows_to  what was asked for since
    driver           who serves it; empty for a volume that needs nobody
    is_held          a machine keeps it from the pod that needs it
    """

    claim: Key | None
    claim_phase: str
    volume: str
    volume_phase: str
    size: str
    grows_to: str = ""
    modes: tuple[str, ...] = ()
    storage_class: str = ""
    policy: str = ""
    driver: str = ""
    users: tuple[Brief, ...] = ()
    places: tuple[Place, ...] = ()
    events: tuple[Event, ...] = ()
    is_held: bool = False

    @property
    def subject(self) -> str:
        """Of its panel."""
        return f"claim/{self.claim}" if self.claim else f"volume/{self.volume}"

    @property
    def name(self) -> str:
        """By which people know it."""
        return str(self.claim or self.volume)


def of_claim(view: ClusterView, namespace: str, name: str) -> Storage:
    """Raises NothingThere."""
    claim = view.find(CLAIMS, namespace, name)
    return _read(view, claim, _volume_of(view, claim), _users(view))


def of_volume(view: ClusterView, name: str) -> Storage:
    """Raises NothingThere."""
    volume = view.find(VOLUMES, "", name)
    namespace, _, claim = claimed_by(volume).partition("/")
    found = view.objects.get(CLAIMS, namespace, claim) if claim else None
    return _read(
        view, found if found is not None and found["spec"].get("volumeName") == name else None, volume, _users(view)
    )


def every(view: ClusterView) -> list[Storage]:
    """All claims, then the volumes that no claim has."""
    claims = view.objects.all(CLAIMS)
    had = {claim["spec"].get("volumeName") for claim in claims}
    users = _users(view)
    found = [_read(view, claim, _volume_of(view, claim), users) for claim in claims]
    return found + [
        _read(view, None, each, users) for each in view.objects.all(VOLUMES) if key_of(each).name not in had
    ]


def _read(view: ClusterView, claim: Obj | None, volume: Obj | None, users: dict[Key, dict[str, Obj]]) -> Storage:
    one = claim if claim is not None else volume
    assert one is not None
    key = key_of(claim) if claim is not None else None
    unheard = unreachable_nodes(view)
    pods = list(users.get(key, {}).values()) if key else []
    asked = claim["spec"]["resources"]["requests"]["storage"] if claim is not None else ""
    has = ((claim or {}).get("status") or {}).get("capacity") or (volume["spec"]["capacity"] if volume else {})
    size, driver = has.get("storage", asked), driver_of(volume) if volume is not None else _provisioner(view, one)
    return Storage(
        claim=key,
        claim_phase=phase_of(claim) if claim is not None else "",
        volume=key_of(volume).name if volume is not None else "",
        volume_phase=phase_of(volume) if volume is not None else "",
        size=size,
        grows_to=asked if asked and asked != size else "",
        modes=tuple(one["spec"].get("accessModes") or ()),
        storage_class=class_of(one),
        policy=volume["spec"].get("persistentVolumeReclaimPolicy", "") if volume is not None else "",
        driver=driver,
        users=tuple(brief(pod, unheard) for pod in pods),
        places=places(view, volume) if volume is not None else (),
        events=events_of(view, one["kind"], *(key or Key("", key_of(one).name))),
        is_held=claim is not None and blocking_attachment(view, claim) is not None,
    )


def places(view: ClusterView, volume: Obj) -> tuple[Place, ...]:
    """The machines that have to do with the volume."""
    found = []
    for each in view.objects.all(ATTACHMENTS):
        spec = each["spec"]
        if spec["source"].get("persistentVolumeName") != volume["metadata"]["name"]:
            continue
        node = view.objects.get("nodes", "", spec["nodeName"])
        found.append(
            Place(
                name=each["metadata"]["name"],
                node=spec["nodeName"],
                is_attached=bool((each.get("status") or {}).get("attached")),
                is_leaving=is_deleting(each),
                is_mounted=node is not None and unique_name(volume) in mounted_on(node),
                is_heard=node is not None and is_true(node, "Ready"),
            )
        )
    return tuple(found)


def _volume_of(view: ClusterView, claim: Obj) -> Obj | None:
    return view.objects.get(VOLUMES, "", claim["spec"].get("volumeName", ""))


def _users(view: ClusterView) -> dict[Key, dict[str, Obj]]:
    """Return the Pods of each claim, by name."""
    users: dict[Key, dict[str, Obj]] = {}
    for each in references_of(view, Kind.CLAIM):
        if each.source.resource == "pods" and (pod := view.objects.get(*each.source.address)):
            users.setdefault(Key(each.source.namespace, each.desired), {})[each.source.name] = pod
    return users


def _provisioner(view: ClusterView, obj: Obj) -> str:
    found = view.objects.get(CLASSES, "", class_of(obj))
    return found["provisioner"] if found is not None else ""
