"""What somebody can do to a cluster from outside, in words: one row for the story, the time bar and the buttons.

A verb that is added to `core/faults/verbs.py` gets its row here.
"""

from typing import NamedTuple

from core.language import marked

BREAKS, HEALS, CHANGES = "breaks", "heals", "changes"


class Deed(NamedTuple):
    """A verb in words.

    effect   whether it breaks, heals or just changes its target
    now      what the time bar says of the target from then on
    to_do    what a chaos programme says that it will do
    done     what was done to it, as the story says; '' where the story repeats what whoever did it was told
    """

    effect: str
    now: str
    to_do: str
    done: str = ""


DEEDS = {
    "kill": Deed(BREAKS, marked("killed"), marked("kill {target}"), marked("{target} was killed{by}")),
    "restart": Deed(HEALS, marked("back"), marked("restart {target}"), marked("{target} was restarted{by}")),
    "pause": Deed(CHANGES, marked("paused"), marked("pause {target}"), marked("{target} was paused{by}")),
    "resume": Deed(HEALS, marked("resumed"), marked("resume {target}"), marked("{target} was resumed{by}")),
    "wipe": Deed(BREAKS, marked("wiped"), marked("wipe {target}"), marked("{target} was wiped{by}")),
    "terminate": Deed(
        BREAKS, marked("terminated"), marked("terminate {target}"), marked("{target} was terminated at the cloud{by}")
    ),
    "partition": Deed(
        BREAKS, marked("cut off"), marked("partition {target}"), marked("{target} was cut off from {peer}{by}")
    ),
    "heal": Deed(
        HEALS, marked("joined again"), marked("heal {target}"), marked("{target} was connected again with {peer}{by}")
    ),
    "add": Deed(CHANGES, marked("added"), marked("add {target}"), marked("{target} was added{by}")),
    "promote": Deed(HEALS, marked("votes"), marked("promote {target}"), marked("{target} was promoted{by}")),
    "remove": Deed(BREAKS, marked("removed"), marked("remove {target}"), marked("{target} was removed{by}")),
    "switch": Deed(
        CHANGES, marked("switched"), marked("switch {target}"), marked("{target} was switched to {peer}{by}")
    ),
    "replicate": Deed(
        HEALS, marked("given a standby"), marked("replicate {target}"), marked("{target} was given a standby{by}")
    ),
    "drop": Deed(
        BREAKS,
        marked("misses an event"),
        marked("drop {target}"),
        marked("{target} was made to miss the next event{by}"),
    ),
    "relist": Deed(
        HEALS, marked("lists anew"), marked("relist {target}"), marked("{target} was made to list anew{by}")
    ),
    "load": Deed(BREAKS, marked("under load"), marked("load {target}")),
    "unload": Deed(HEALS, marked("without load"), marked("unload {target}")),
    "exhaust": Deed(BREAKS, marked("runs short"), marked("exhaust {target}")),
    "relieve": Deed(HEALS, marked("has enough again"), marked("relieve {target}")),
}
