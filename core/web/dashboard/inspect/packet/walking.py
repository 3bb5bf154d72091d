"""The walk of a packet on the diagram: each place that it passed, where it stands there, and its description."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from core.journal.terms import term
from core.lib.language import tr, translate_noted
from core.linux.network.packet import PROXY
from core.linux.network.rules import Die
from core.linux.network.topology import Hop
from core.web.dashboard.inspect.widgets.animation import Dot, Keyframe, animation_data

SPOTS = {"eth0": "node", "wire": "node", "veth": "bridge", "cni0": "bridge", PROXY: "proxy"}  # else the kernel's rules
PACKET = "packet"


class Stop(NamedTuple):
    """A place in the panel's list; `dice` in words."""

    hop: Hop
    play: str
    dice: str


def walk(hops: Iterable[Hop]) -> Iterator[Stop]:
    """One after the other: from where it stood it moves to where it is next."""
    before, last = "", ""
    for hop in hops:
        here = spot(hop)
        rooms = tuple(f"node/{node}" for node in dict.fromkeys((last, hop.node)) if node)
        moves = ((Dot(PACKET, before or here, here),),)
        dice = thrown(hop.dice)
        yield Stop(
            hop,
            animation_data(
                f"{term(hop.place)}: {translate_noted(hop.text)}", [Keyframe(dice or hop.packet, rooms, moves)]
            ),
            dice,
        )
        before, last = here, hop.node


def spot(hop: Hop) -> str:
    """Where it is drawn (`static/js/ways.js`)."""
    if not hop.node:
        return "client"
    if hop.pod:
        return f"pod/{hop.node}/{hop.pod}"
    return f"{SPOTS.get(hop.place, 'rules')}/{hop.node}"


def thrown(dice: tuple[Die, ...]) -> str:
    """`The die: 0.712 is not below 0.25; 0.118 is below 0.333, so it goes this way.`"""
    if not dice:
        return ""
    throws = "; ".join(
        tr("{thrown:.3f} is below {takes:.3g}", thrown=die.thrown, takes=die.takes)
        if die.decides
        else tr("{thrown:.3f} is not below {takes:.3g}", thrown=die.thrown, takes=die.takes)
        for die in dice
    )
    if dice[-1].decides:
        return tr("Random selection: {throws}, so this rule matches.", throws=throws)
    return tr("Random selection: {throws}, so the last rule applies.", throws=throws)
