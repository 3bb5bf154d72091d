"""Who has a volume, and who uses it."""

from core.lib.kube.storage import DISK_DRIVER
from core.lib.language import marked, tr, trc
from core.web.dashboard.inspect.panel import Why, well, wrong
from core.web.dashboard.inspect.volume.facts import Place, Storage

SIMULATED = marked("The disk is simulated. It stores only the files that container scripts write to it.")
MADE_AT_ONCE = marked(
    "What does it do? For each claim of this class, {driver} provisions a volume immediately, before "
    "any Pod is scheduled."
)
MADE_LATE = marked(
    "What does it do? For each claim of this class, {driver} provisions a volume once the scheduler has "
    "selected a node for the first Pod that uses the claim."
)
UNUSED = {
    # phase of a volume that no claim has → what that means
    "Available": marked("Why is it Available? It is not bound yet and is waiting for a matching claim."),
    "Released": marked(
        "Why is it Released? Its claim was deleted. The data is retained until an administrator reclaims the volume."
    ),
    "Terminating": marked("What is happening? The volume is being deleted."),
}


def why(storage: Storage) -> Why:
    """The sentence on top."""
    if storage.claim is None:
        return unused(storage)
    return used(storage)


def unused(storage: Storage) -> Why:
    """A volume that no claim has; of one in trouble the latest Event about it."""
    phase = storage.volume_phase
    if phase in UNUSED:
        return well(tr(UNUSED[phase]))
    if storage.events:
        return wrong(tr("Why is it {phase}? {message}", phase=phase, message=storage.events[0].message))
    return wrong(tr("Why is it {phase}? No Event gives a reason yet.", phase=phase))


def used(storage: Storage) -> Why:
    """A claim with its volume; `core/analysis/why/claim.py` explains what another lacks."""
    if storage.grows_to:
        return well(
            tr(
                "What is happening? The volume is being expanded from {size} to {grows_to}.",
                size=storage.size,
                grows_to=storage.grows_to,
            )
        )
    if not storage.users:
        return well(tr("Which Pods use it? None right now. The volume keeps its data."))
    names = ", ".join(user.name for user in storage.users[:3])
    if len(storage.users) > 3:
        names = tr("{names} and others", names=names)
    where = ", ".join(place.node for place in storage.places if place.is_attached)
    if where:
        return well(tr("Which Pods use it? {pods}. The volume is attached to {nodes}.", pods=names, nodes=where))
    return well(tr("Which Pods use it? {pods}.", pods=names))


def state(place: Place) -> str:
    """How a machine stands to the volume, in a word or two."""
    if place.is_leaving:
        return tr("detaching")
    if not place.is_attached:
        return tr("attaching")
    return tr("attached, mounted") if place.is_mounted else tr("attached")


def tally(storage: Storage) -> str:
    """Its phase, and where it is."""
    phase = storage.claim_phase or storage.volume_phase
    return ", ".join(
        [
            phase,
            *(trc("of a volume", "{state} on {node}", state=state(place), node=place.node) for place in storage.places),
        ]
    )


def is_lacking(storage: Storage) -> bool:
    """Whether somebody waits for it."""
    return storage.claim_phase in ("Pending", "Lost") or storage.volume_phase == "Failed" or storage.is_held


def note(driver: str) -> tuple[str, ...]:
    """What must be known of a disk that is none."""
    return (tr(SIMULATED),) if driver == DISK_DRIVER else ()
