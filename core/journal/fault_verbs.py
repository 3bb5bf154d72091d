"""The fault verbs: the effect of each, its undo, and its text in the timeline, in chaos experiments and in the event log.

Every verb in `core/simulator/faults/verbs.py` needs a row here. Those of `core.lib.impairments` get theirs from its
registry.
"""

from typing import NamedTuple

from core.lib.impairments import IMPAIRMENTS, PARTITION
from core.lib.language import marked
from core.models import DISABLED, TAKEN_OVER

BREAKS, HEALS, CHANGES = "breaks", "heals", "changes"

STOPPED, PAUSED, NOSPACE, SPLIT = "stopped", "paused", "nospace", "split"
"""Kinds of effect, besides the kinds of `core.models.Fault`. `act` records a split as its partitions."""
KILLED, WIPED, ADDED, PROMOTED, REMOVED = "killed", "wiped", "added", "promoted", "removed"
"""Kinds of effect that no verb undoes. The kubelet restarts a process that was `killed`."""


class FaultVerb(NamedTuple):
    """The effect, the texts and the undo of one verb.

    effect   whether it breaks, heals or only changes its target
    now      the target's state afterward, as the timeline shows it
    to_do    the upcoming step, as a chaos experiment shows it
    done     the sentence in the event log; empty if the log shows the fault's own result message
    starts   the kind of `Effect` that it starts, if any
    undo     the verb that ends that effect, and `undo_argument` its argument, in which `{peer}` is the effect's peer
    menu     what it does, as a panel's *Break* menu describes it; without this text, its button is not in that menu
    samples  valid arguments, which the tests use; `{peer}` is another target, and the default is no argument
    """

    effect: str
    now: str
    to_do: str
    done: str = ""
    starts: str = ""
    undo: str = ""
    undo_argument: str = ""
    menu: str = ""
    samples: tuple[str, ...] = ("",)


FAULT_VERBS = {
    "kill": FaultVerb(
        BREAKS,
        marked("killed"),
        marked("kill {target}"),
        marked("{target} was killed{by}"),
        starts=STOPPED,
        undo="restart",
        menu=marked("Stops it at once, as in a crash."),
    ),
    "restart": FaultVerb(
        HEALS, marked("running again"), marked("restart {target}"), marked("{target} was restarted{by}")
    ),
    "pause": FaultVerb(
        CHANGES,
        marked("paused"),
        marked("pause {target}"),
        marked("{target} was paused{by}"),
        starts=PAUSED,
        undo="resume",
        menu=marked("Freezes it. It keeps its memory and can resume."),
    ),
    "resume": FaultVerb(HEALS, marked("resumed"), marked("resume {target}"), marked("{target} was resumed{by}")),
    "wipe": FaultVerb(
        BREAKS,
        marked("disk wiped"),
        marked("wipe the disk of {target}"),
        marked("the disk of {target} was wiped{by}"),
        starts=WIPED,
        menu=marked("Deletes the member's Raft log and data."),
    ),
    "terminate": FaultVerb(
        BREAKS,
        marked("terminated"),
        marked("terminate {target}"),
        marked("{target} was terminated at the cloud provider{by}"),
        starts=REMOVED,
        menu=marked("Deletes the machine and its disk for good."),
    ),
    "partition": FaultVerb(
        BREAKS,
        marked("partitioned"),
        marked("partition {target}"),
        marked("{target} was partitioned from {peer}{by}"),
        starts=PARTITION,
        undo="heal",
        undo_argument="{peer}",
        menu=marked("Cuts the network link. Both sides keep running."),
        samples=("{peer}",),
    ),
    "heal": FaultVerb(
        HEALS, marked("reconnected"), marked("reconnect {target}"), marked("{target} was reconnected to {peer}{by}")
    ),
    "add": FaultVerb(CHANGES, marked("added"), marked("add {target}"), marked("{target} was added{by}"), starts=ADDED),
    "promote": FaultVerb(
        HEALS, marked("promoted"), marked("promote {target}"), marked("{target} was promoted{by}"), starts=PROMOTED
    ),
    "remove": FaultVerb(
        BREAKS, marked("removed"), marked("remove {target}"), marked("{target} was removed{by}"), starts=REMOVED
    ),
    "switch": FaultVerb(
        CHANGES,
        marked("switched"),
        marked("switch {target}"),
        marked("{target} was switched to {peer}{by}"),
        samples=("userspace", "userspace", "iptables"),
    ),
    "disable": FaultVerb(
        BREAKS,
        marked("turned off"),
        marked("disable {target}"),
        marked("{target} was disabled{by}"),
        starts=DISABLED,
        undo="enable",
        menu=marked("Restarts the controller manager without this controller."),
    ),
    "enable": FaultVerb(HEALS, marked("turned on"), marked("enable {target}"), marked("{target} was enabled{by}")),
    "take-over": FaultVerb(
        CHANGES,
        marked("taken over"),
        marked("take over {target}"),
        marked("{target} was taken over{by}"),
        starts=TAKEN_OVER,
        undo="hand-back",
    ),
    "hand-back": FaultVerb(
        HEALS, marked("handed back"), marked("hand back {target}"), marked("{target} was handed back{by}")
    ),
    "replicate": FaultVerb(
        HEALS,
        marked("standby added"),
        marked("add a standby for {target}"),
        marked("a standby for {target} was added{by}"),
    ),
    "drop": FaultVerb(
        BREAKS,
        marked("misses a watch event"),
        marked("drop a watch event for {target}"),
        marked("{target} was set to miss its next watch event{by}"),
        starts="drop",
        undo="relist",
        menu=marked("Leaves its cache stale until it lists all objects again."),
        samples=("", "pods", "nodes", "endpointslices.discovery.k8s.io"),
    ),
    "relist": FaultVerb(
        HEALS, marked("relisted"), marked("make {target} relist"), marked("{target} was forced to relist{by}")
    ),
    "load": FaultVerb(
        BREAKS,
        marked("under load"),
        marked("send traffic to {target}"),
        starts="load",
        undo="unload",
        samples=("5", "200", "5000"),
    ),
    "unload": FaultVerb(HEALS, marked("load stopped"), marked("stop the traffic to {target}")),
    "exhaust": FaultVerb(
        BREAKS,
        marked("under pressure"),
        marked("put {target} under resource pressure"),
        starts="exhaust",
        undo="relieve",
        undo_argument="{peer}",
        samples=("memory", "disk", "pids"),
    ),
    "relieve": FaultVerb(HEALS, marked("pressure relieved"), marked("relieve the pressure on {target}")),
    **{
        each.verb: FaultVerb(
            BREAKS,
            each.state,
            each.to_do,
            starts=each.kind,
            undo="clear",
            undo_argument=f"{each.kind} {{peer}}",
            samples=(each.sample,),
        )
        for each in IMPAIRMENTS.values()
    },
    **{
        verb: FaultVerb(BREAKS, state, to_do, starts=verb, undo="clear", undo_argument=f"{verb} {{peer}}", menu=menu)
        for verb, state, to_do, menu in (
            (
                "fail-create",
                marked("out of capacity"),
                marked("make the cloud run out of capacity for {target}"),
                marked("The cloud creates no more machines for this pool."),
            ),
            (
                "fail-join",
                marked("new machines cannot join"),
                marked("keep new machines of {target} from joining"),
                marked("New machines start, but never become nodes."),
            ),
        )
    },
    "clear": FaultVerb(HEALS, marked("fault cleared"), marked("clear a fault of {target}:")),
    "split": FaultVerb(
        BREAKS,
        marked("partitioned into groups"),
        marked("partition {target} into groups:"),
        starts=SPLIT,
        undo="heal",
        samples=("{peer}",),
    ),
    "release": FaultVerb(HEALS, marked("messages released"), marked("release the Raft messages of {target}")),
    "deliver": FaultVerb(
        CHANGES, marked("message delivered"), marked("deliver a Raft message of {target}"), samples=("", "all")
    ),
    "discard": FaultVerb(
        CHANGES, marked("message dropped"), marked("drop a Raft message of {target}"), samples=("", "all")
    ),
    "campaign": FaultVerb(CHANGES, marked("timer expired"), marked("force a timeout of {target}")),
    "transfer": FaultVerb(CHANGES, marked("made leader"), marked("transfer leadership to {target}")),
    "propose": FaultVerb(CHANGES, marked("entry proposed"), marked("propose an entry to {target}")),
    "prevote": FaultVerb(
        CHANGES,
        marked("PreVote switched"),
        marked("switch PreVote in {target}"),
        starts="no-prevote",
        undo="prevote",
        undo_argument="on",
        samples=("off", "off", "on"),
    ),
    "fill": FaultVerb(
        BREAKS,
        marked("out of space"),
        marked("fill the database of {target}"),
        starts=NOSPACE,
        undo="reclaim",
        menu=marked("Raises the NOSPACE alarm, and etcd refuses writes."),
    ),
    "compact": FaultVerb(CHANGES, marked("compacted"), marked("compact {target}")),
    "defrag": FaultVerb(CHANGES, marked("defragmented"), marked("defragment {target}")),
    "disarm": FaultVerb(HEALS, marked("alarm disarmed"), marked("disarm the alarm of {target}")),
    "reclaim": FaultVerb(HEALS, marked("space reclaimed"), marked("reclaim the space of {target}")),
}
UNDO = {verb.starts: verb for verb in FAULT_VERBS.values() if verb.undo}
"""The verb that starts each kind of fault that can be undone."""


def fault_verb(name: str) -> FaultVerb:
    """Return a verb's row, or a default for an extension's fault that has only a handler."""
    return FAULT_VERBS.get(name) or FaultVerb(BREAKS, name, f"{name} {{target}}")
