"""The panels of claims, volumes, classes and attachments, and the list of all storage."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import Obj, annotations_of, is_deleting
from core.lib.kube.storage import ATTACHMENTS, CLAIMS, CLASSES, DISK_DRIVER, VOLUMES, WAITS_FOR_CONSUMER
from core.lib.kube.wellknown import IS_DEFAULT_CLASS
from core.lib.language import tr, trc
from core.web.dashboard.inspect.hands import hands
from core.web.dashboard.inspect.panel import Act, Panel, Why, lifecycle, well, wrong
from core.web.dashboard.inspect.silence import stale
from core.web.dashboard.inspect.volume import facts, words
from core.web.dashboard.inspect.widgets.yaml import highlighted


def claim(view: ClusterView, subject: str) -> Panel:
    """`subject`: NAMESPACE/NAME."""
    namespace, _, name = subject.partition("/")
    found = facts.of_claim(view, namespace, name)
    commands = f"kubectl -n {namespace} describe pvc {name}", f"kubectl get pv {found.volume}".rstrip()
    return _storage(view, found, tr("persistent volume claim"), name, commands, view.find(CLAIMS, namespace, name))


def volume(view: ClusterView, subject: str) -> Panel:
    """`subject`: NAME."""
    found = facts.of_volume(view, subject)
    commands = (f"kubectl describe pv {subject}", "kubectl get volumeattachments")
    return _storage(view, found, tr("persistent volume"), subject, commands, view.find(VOLUMES, "", subject))


def _storage(
    view: ClusterView, found: facts.Storage, kick: str, title: str, commands: tuple[str, ...], obj: Obj
) -> Panel:
    size = f"{found.size} → {found.grows_to}" if found.grows_to else found.size
    return Panel(
        kick=kick,
        title=title,
        tone="run",
        why=words.why(found),
        notes=(*stale(view), *words.note(found.driver)),
        figures=(
            (tr("phase"), found.claim_phase or found.volume_phase),
            (tr("size"), size),
            (tr("access modes"), ", ".join(found.modes)),
            (trc("of storage", "class"), found.storage_class or "–"),
            (tr("reclaim policy"), found.policy or "–"),
        ),
        acts=_acts(view, found),
        commands=commands,
        facts=found,
        rows={"places": [(place, words.state(place)) for place in found.places]},
        yaml=highlighted(view.served(obj)),
        hands=hands(obj),
    )


def _acts(view: ClusterView, found: facts.Storage) -> tuple[Act, ...]:
    """What shows how storage holds out: the machine that has it, broken or healed."""
    machines = (f"node/{place.node}" for place in found.places)
    return tuple(
        Act(act.verb, act.target, label=Act(act.verb, act.target.partition("/")[2]).order)
        for target in machines
        if target in view.parts
        for act in lifecycle(target, view.part(target).state)
        if act.verb != "pause"
    )


def storageclass(view: ClusterView, subject: str) -> Panel:
    """`subject`: NAME."""
    found = view.find(CLASSES, "", subject)
    waits, driver = found.get("volumeBindingMode") == WAITS_FOR_CONSUMER, found["provisioner"]
    is_default = annotations_of(found).get(IS_DEFAULT_CLASS) == "true"
    of_class = [one for one in facts.every(view) if one.storage_class == subject]
    return Panel(
        kick=tr("storage class"),
        title=subject,
        tone="run",
        why=well(tr(words.MADE_LATE if waits else words.MADE_AT_ONCE, driver=driver)),
        notes=(*stale(view), *words.note(driver)),
        figures=(
            (tr("default"), tr("yes") if is_default else tr("no")),
            (tr("provisioned"), tr("for the first Pod that uses it") if waits else tr("at once")),
            (tr("reclaim policy"), found.get("reclaimPolicy", "Delete")),
            (tr("expandable"), tr("yes") if found.get("allowVolumeExpansion") else tr("no")),
            (tr("volumes"), len(of_class)),
        ),
        commands=(f"kubectl describe storageclass {subject}",),
        rows={"rows": list(map(_row, of_class))},
        yaml=highlighted(view.served(found)),
        hands=hands(found),
    )


def attachment(view: ClusterView, subject: str) -> Panel:
    """`subject`: NAME."""
    found = view.find(ATTACHMENTS, "", subject)
    spec = found["spec"]
    name = spec["source"].get("persistentVolumeName") or ""
    return Panel(
        kick=tr("volume attachment"),
        title=tr("{name} on {node}", name=name, node=spec["nodeName"]),
        tone="run",
        why=_why_attached(found),
        notes=(*stale(view), *words.note(spec["attacher"])),
        figures=((tr("node"), spec["nodeName"]), (tr("attacher"), spec["attacher"])),
        commands=("kubectl get volumeattachments",),
        rows={"rows": [_row(facts.of_volume(view, name))] if view.objects.get(VOLUMES, "", name) else []},
        yaml=highlighted(view.served(found)),
    )


def _why_attached(found: Obj) -> Why:
    node, status = found["spec"]["nodeName"], found.get("status") or {}
    if is_deleting(found):
        return well(
            tr(
                "What is happening? The CSI driver is detaching the volume from {node}. This object is removed "
                "afterward.",
                node=node,
            )
        )
    if status.get("attached"):
        return well(
            tr(
                "What does it mean? The volume is attached to {node}. It cannot be attached to another node until "
                "it is detached.",
                node=node,
            )
        )
    if "attachError" in status:
        return wrong(tr("Why is it not attached? {message}", message=status["attachError"].get("message", "")))
    return well(tr("What is it waiting for? The CSI driver has not attached the volume to {node} yet.", node=node))


def volumes(view: ClusterView, subject: str) -> Panel:
    """There is one list; `subject` is empty."""
    found = facts.every(view)
    classes = [each["metadata"]["name"] for each in view.objects.all(CLASSES)]
    return Panel(
        kick=tr("storage"),
        title=tr("Volumes"),
        tone="run",
        why=well(
            tr(
                "What is a PersistentVolume? Storage that outlives a Pod. A Pod requests it through a "
                "PersistentVolumeClaim, and a replacement Pod that uses the same claim gets the same data."
            )
        ),
        notes=(*stale(view), *words.note(DISK_DRIVER)),
        figures=(
            (tr("claims"), sum(one.claim is not None for one in found)),
            (trc("of storage", "classes"), len(classes)),
        ),
        commands=("kubectl get pvc -A", "kubectl get pv,storageclasses,volumeattachments"),
        rows={"rows": list(map(_row, found)), "classes": classes},
    )


def _row(one: facts.Storage) -> tuple[str, str, str, str, bool]:
    """As `list.html` shows it."""
    return one.subject, one.name, f"{one.size} {class_name(one)}".strip(), words.tally(one), words.is_lacking(one)


def class_name(one: facts.Storage) -> str:
    """`of class standard`."""
    return tr("of class {name}", name=one.storage_class) if one.storage_class else ""
