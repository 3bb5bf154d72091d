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
    done     what was done to it, as the story says; '' where the story repeats what whoever did it was told
    """

    effect: str
    now: str
    done: str = ""


DEEDS = {
    "kill": Deed(BREAKS, marked("killed"), "killed"),
    "restart": Deed(HEALS, marked("back"), "restarted"),
    "pause": Deed(CHANGES, marked("paused"), "paused"),
    "resume": Deed(HEALS, marked("resumed"), "resumed"),
    "wipe": Deed(BREAKS, marked("wiped"), "wiped"),
    "terminate": Deed(BREAKS, marked("terminated"), "terminated at the cloud"),
    "partition": Deed(BREAKS, marked("cut off"), "cut off from"),
    "heal": Deed(HEALS, marked("joined again"), "connected again with"),
    "add": Deed(CHANGES, marked("added"), "added"),
    "promote": Deed(HEALS, marked("votes"), "promoted"),
    "remove": Deed(BREAKS, marked("removed"), "removed"),
    "switch": Deed(CHANGES, marked("switched"), "switched to"),
    "replicate": Deed(HEALS, marked("given a standby"), "given a standby"),
    "drop": Deed(BREAKS, marked("misses an event"), "made to miss the next event"),
    "relist": Deed(HEALS, marked("lists anew"), "made to list anew"),
    "load": Deed(BREAKS, marked("under load")),
    "unload": Deed(HEALS, marked("without load")),
    "exhaust": Deed(BREAKS, marked("runs short")),
    "relieve": Deed(HEALS, marked("has enough again")),
}
