"""tr: replaces, deletes or squeezes characters."""

import re
import string

from core.linux.kernel.calls import System
from core.linux.programs.options import fail, parse
from core.linux.programs.text.inputs import unescape

ALL = "".join(map(chr, range(256)))
CLASSES = {
    "alnum": string.digits + string.ascii_uppercase + string.ascii_lowercase,
    "alpha": string.ascii_uppercase + string.ascii_lowercase,
    "blank": "\t ",
    "cntrl": ALL[:32] + "\x7f",
    "digit": string.digits,
    "graph": ALL[33:127],
    "lower": string.ascii_lowercase,
    "print": ALL[32:127],
    "punct": string.punctuation,
    "space": "\t\n\v\f\r ",
    "upper": string.ascii_uppercase,
    "xdigit": string.hexdigits,
}
CHARACTER = r"(\\[0-7]{1,3}|\\.|.)"
PART = re.compile(rf"\[:({'|'.join(CLASSES)}):\]|{CHARACTER}(?:-{CHARACTER})?", re.DOTALL)
SET_MAX = 1024


def main(system: System) -> None:
    """Filter standard input."""
    options = parse(system, "cCds", {"delete": "d", "squeeze-repeats": "s", "complement": "c"}, permute=False)
    sets = [_expand(text[:SET_MAX]) for text in options.operands]
    needed = {1} if "d" in options and "s" not in options else {1, 2} if "s" in options else {2}
    if len(sets) not in needed or (len(sets) == 2 and not sets[1]):
        fail(system, "missing operand" if len(sets) <= max(needed) else f"extra operand '{options.operands[-1]}'")
    if "c" in options or "C" in options:
        sets[0] = "".join(char for char in ALL if char not in sets[0])
    table: dict[int, str | None] = {}
    if "d" in options:
        table = dict.fromkeys(map(ord, sets[0]))
    elif len(sets) == 2:
        table = dict(zip(map(ord, sets[0]), sets[1].ljust(len(sets[0]), sets[1][-1]), strict=False))
    squeezed = re.compile(f"([{re.escape(sets[-1])}])\\1+") if "s" in options and sets[-1] else None
    for state in system.loop(last=""):
        if not (data := system.read()):
            return
        system.work(len(data) // 512)
        data = data.translate(table)
        if squeezed is not None:
            data = squeezed.sub(r"\1", state["last"] + data)[len(state["last"]) :]
        system.write(data)
        state["last"] = data[-1:] or state["last"]


def _expand(text: str) -> str:
    return "".join(
        CLASSES[name] if name else ALL[ord(unescape(first)) : ord(unescape(last or first)) + 1]
        for name, first, last in PART.findall(text)
    )
