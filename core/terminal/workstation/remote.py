"""What a terminal knows about its session on a node or in a container."""

import orjson

from core.lib.kube.streams import REQUEST
from core.linux.kernel.encoding import from_bytes
from core.terminal.workstation.events import Mode
from core.terminal.workstation.history import BYTES_MAX, COMMANDS_MAX

PLACES_MAX = 16  # whose history a terminal keeps
REQUEST_MAX = 4096  # characters, so that a request fits into a stream's window


class Remote:
    """`place` names the node or the Pod, and `mode` is what its terminal waits for. Only bash `expands` `!!`."""

    def __init__(self) -> None:
        self.place, self.mode, self.expands = "", Mode.BUSY, False
        self.status = 0  # of the last command, while its shell waits for the next one
        self._histories: dict[str, list[str]] = {}

    @property
    def is_container(self) -> bool:
        """Whether the place is a Pod, which is named with its namespace."""
        return "/" in self.place

    def history_of(self, place: str) -> list[str]:
        """Return the commands that were entered in a place, oldest first."""
        self._histories[place] = self._histories.pop(place, [])
        if len(self._histories) > PLACES_MAX:
            del self._histories[next(iter(self._histories))]
        return self._histories[place]

    def remember(self, text: str, *, is_continuation: bool) -> None:
        """Add a command to the history of the current place, or a line to the last one."""
        commands = self.history_of(self.place)
        if is_continuation and commands:
            text = f"{commands.pop()}\n{text}"
        if text.strip() and [text] != commands[-1:] and len(text) <= BYTES_MAX // 2:
            commands.append(text)
        while len(commands) > COMMANDS_MAX or sum(map(len, commands)) > BYTES_MAX:
            del commands[0]


def requests(text: str, action: bytes) -> str:
    """Return the input that makes the remote terminal ENTER or COMPLETE a text."""
    pieces = (text[start : start + REQUEST_MAX] for start in range(0, len(text) or 1, REQUEST_MAX))
    return from_bytes(b"".join(REQUEST + orjson.dumps(piece) + action for piece in pieces))
