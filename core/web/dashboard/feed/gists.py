"""What a Kubernetes Event comes to, in a few words: the story tells a hundred of them."""

import re

from core.lib.language import marked, tr

# (reason, what its message begins with, what it comes to): one reason has several messages, and only the message shows what
# happened; `{name}` is what the message names. An Event with a message that is not here is shown in its own words.
GISTS = tuple(
    (reason, re.compile(begins), words)
    for reason, begins, words in (
        ("Pulling", r'Pulling image "([^"]+)"', marked("pulling image {name}")),
        ("Pulled", r"Successfully pulled image", marked("image ready")),
        ("Pulled", r"Container image .* already present", marked("image ready")),
        ("Created", r"(?:Container created|Created container)", marked("container created")),
        ("Started", r"(?:Container started|Started container)", marked("container started")),
        ("Killing", r"Stopping container", marked("container stopping")),
        (
            "Killing",
            r"(?:Init c|C)ontainer \S+ failed (\w+) probe",
            marked("container failed its {name} probe and is being stopped"),
        ),
        ("NodeNotReady", r"Node \S+ status is now: NodeNotReady", marked("is not ready")),
        ("NodeNotReady", r"Node is not ready", marked("its node is not ready")),
        ("NodeReady", r"Node \S+ status is now: NodeReady", marked("is ready")),
        ("RegisteredNode", r"Node \S+ event: Registered Node", marked("registered with the node controller")),
        ("TaintManagerEviction", r"Marking for deletion Pod", marked("is being evicted")),
        ("TaintManagerEviction", r"Cancelling deletion of Pod", marked("eviction canceled")),
        ("WaitForFirstConsumer", r"waiting for first consumer", marked("waiting for a Pod that uses this claim")),
        ("WaitForPodScheduled", r"waiting for pod (\S+) to be scheduled", marked("waiting for {name} to be scheduled")),
        (
            "ExternalProvisioning",
            r"Waiting for a volume to be created",
            marked("waiting for a volume to be provisioned"),
        ),
        ("ProvisioningSucceeded", r"Successfully provisioned volume", marked("volume provisioned")),
        ("SuccessfulAttachVolume", r"AttachVolume.Attach succeeded", marked("volume attached")),
        (
            "FailedAttachVolume",
            r"Multi-Attach error",
            marked("cannot attach its volume: it is attached to another node"),
        ),
        (
            "FailedMount",
            r"Unable to attach or mount volumes: unmounted volumes=\[(.+?)\]",
            marked("still waiting for volume {name}"),
        ),
        (
            "FileSystemResizeSuccessful",
            r"MountVolume.NodeExpandVolume succeeded",
            marked("volume expanded"),
        ),
        (
            "BackOff",
            r"Back-off restarting failed container (\S+)",
            marked("container {name} failed again: backing off before the next restart"),
        ),
    )
)
# drawn, shown by its own entry, or by another Event beside it
SHOWN_ELSEWHERE = frozenset(
    {
        "Scheduled",
        "FailedScheduling",
        "SuccessfulCreate",
        "Provisioning",
        "ExternalExpanding",
        "FileSystemResizeRequired",
        "SuccessfulDelete",
        "NodeHasSufficientMemory",
        "NodeHasNoDiskPressure",
        "NodeHasSufficientPID",
        "NodeAllocatableEnforced",
    }
)


def gist(reason: str, message: str) -> str:
    """Without its subject; nothing for what another entry tells."""
    if reason in SHOWN_ELSEWHERE:
        return ""
    if reason == "Failed" and message.startswith("Error: "):
        return ""  # repeats in one word the message of the event before it
    for known, begins, words in GISTS:
        if reason == known and (named := begins.match(message)):
            return tr(words, name="".join(named.groups()))
    return message or reason
