"""Makes a new Pod wait until its persistent volumes are bound, attached to the node and reported as in use.

The kubelet lists the volumes that it needs in its Node's `volumesInUse`, which prevents their detachment, and waits for
the attach/detach controller to list them in `volumesAttached`. An Event reports an unusable claim immediately, and an
unattached volume every 2 min 3 s.

Upstream: `WaitForAttachAndMount` in `pkg/kubelet/volumemanager`.
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, Wait
from core.kubernetes.kubelet.pod.context import Find, SyncContext
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.storage import (
    CLAIMS,
    CSI_DRIVERS,
    VOLUMES,
    attached_to,
    claims_of,
    driver_of,
    is_attachable,
    is_bound,
    mounted_on,
    unique_name,
)
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted

ATTACH_TIMEOUT = 123.0  # seconds; podAttachAndMountTimeout
RETRY = 12.0  # seconds until an unusable claim is reported again: backOffPeriod with its jitter
UNMOUNTED = (
    "Unable to attach or mount volumes: unmounted volumes=[{unmounted}], unattached volumes=[{unattached}], "
    "failed to process volumes=[{unprocessed}]: {why}"
)
TIMED_OUT = "context deadline exceeded"
UNPROCESSED = "error processing PVC {claim}: {why}"
NO_CLAIM = 'failed to fetch PVC from API server: persistentvolumeclaims "{name}" not found'
NOT_BOUND, BEING_DELETED = "PVC is not bound", "PVC is being deleted"
NOT_ATTACHED = noted("volume {volume} is not attached to the node yet")


def wait_for_attach(sync: SyncContext) -> Iterator[Action]:
    """Yield a wait or a FailedMount Event while a Pod without a sandbox has an unusable or unattached volume."""
    claims = claims_of(sync.pod) if sync.sandbox is None else {}
    unusable = {volume: why for volume, claim in claims.items() if (why := _claim_error(sync, claim))}
    awaited = [volume for volume, claim in claims.items() if volume not in unusable and _is_awaited(sync, claim)]
    if not unusable and not awaited:
        return
    started, last = (sync.pod.get("status") or {}).get("startTime"), sync.recorded_events.get("attach")
    if unusable:
        due = last.at + RETRY if last else sync.now
    else:
        due = (last.at if last else parse_timestamp(started) if started else sync.now) + ATTACH_TIMEOUT
    why = "; ".join(unusable.values())
    if sync.now >= due:
        words = {"unattached": " ".join(awaited), "unprocessed": " ".join(unusable), "why": why or TIMED_OUT}
        text = UNMOUNTED.format(unmounted=" ".join([*awaited, *unusable]), **words)
        yield EmitEvent("Warning", "FailedMount", text, topic="attach", at=sync.now)
    else:
        yield Wait(due, why or NOT_ATTACHED.format(volume=awaited[0]))


def volumes_needed(pod: Obj, find: Find) -> Iterator[Obj]:
    """The bound volumes of a Pod that have to be attached to its node."""
    for name in claims_of(pod).values():
        claim = find(CLAIMS, name)
        volume = find(VOLUMES, claim["spec"]["volumeName"]) if claim is not None and is_bound(claim) else None
        if volume is not None and is_attachable(volume, find(CSI_DRIVERS, driver_of(volume))):
            yield volume


def _claim_error(sync: SyncContext, name: str) -> str:
    """Return an error message if the claim `name` is missing, being deleted or unbound, or else an empty string."""
    claim = sync.find(CLAIMS, name)
    if claim is None:
        why = NO_CLAIM.format(name=name)
    elif is_deleting(claim):
        why = BEING_DELETED
    elif not is_bound(claim):
        why = NOT_BOUND
    else:
        return ""
    return UNPROCESSED.format(claim=f"{key_of(sync.pod).namespace}/{name}", why=why)


def _is_awaited(sync: SyncContext, name: str) -> bool:
    """Return whether a claim's volume is still missing from the Node's `volumesAttached` or `volumesInUse`."""
    claim, node = sync.find(CLAIMS, name), sync.find("nodes", sync.node)
    volume = sync.find(VOLUMES, claim["spec"]["volumeName"]) if claim is not None else None
    if volume is None or node is None:
        return True
    if not is_attachable(volume, sync.find(CSI_DRIVERS, driver_of(volume))):
        return False
    return unique_name(volume) not in attached_to(node) or unique_name(volume) not in mounted_on(node)
