"""Who has a volume, and who uses it."""

from core.dashboard.inspect.panel import Why, well, wrong
from core.dashboard.inspect.volume.facts import Place, Storage
from core.kube.storage import DISK_DRIVER
from core.language import marked, tr, trc

SIMULATED = marked("The disk is simulated. Of its files, what scripts wrote there is kept.")
MADE_AT_ONCE = marked(
    "What is it for? Claims that name it get volumes from {driver}, made as soon as a claim asks, wherever."
)
MADE_LATE = marked(
    "What is it for? Claims that name it get volumes from {driver}, made where the first pod that uses the claim is "
    "going to run."
)
UNUSED = {
    # phase of a volume that no claim has → what that means
    "Available": marked("Who has it? Nobody yet: it waits for a claim that it does for."),
    "Released": marked(
        "Who has it? Nobody any more: its claim was deleted, and its data is kept until somebody looks after it."
    ),
    "Terminating": marked("What is it doing? It is being deleted."),
}


def why(storage: Storage) -> Why:
    """The sentence on top."""
    if storage.claim is None:
        return unused(storage)
    return used(storage)


def unused(storage: Storage) -> Why:
    """A volume that no claim has; of one in trouble what was said of it last, by whoever acts on it."""
    phase = storage.volume_phase
    if phase in UNUSED:
        return well(tr(UNUSED[phase]))
    if storage.events:
        return wrong(tr("Why is it {phase}? {message}", phase=phase, message=storage.events[0].message))
    return wrong(tr("Why is it {phase}? Nobody has said anything of it yet.", phase=phase))


def used(storage: Storage) -> Why:
    """A claim with its volume; what another lacks says `core/why/claim.py`."""
    if storage.grows_to:
        return well(
            tr("What is it doing? It grows from {size} to {grows_to}.", size=storage.size, grows_to=storage.grows_to)
        )
    if not storage.users:
        return well(tr("Who uses it? No pod now; what is on it stays."))
    names = ", ".join(user.name for user in storage.users[:3])
    if len(storage.users) > 3:
        names = tr("{names} and more", names=names)
    where = ", ".join(place.node for place in storage.places if place.is_attached)
    if where:
        return well(tr("Who uses it? {pods}, on {nodes}, where it is attached.", pods=names, nodes=where))
    return well(tr("Who uses it? {pods}.", pods=names))


def state(place: Place) -> str:
    """How a machine stands to the volume, in a word or two."""
    if place.is_leaving:
        return tr("being detached")
    if not place.is_attached:
        return tr("being attached")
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
