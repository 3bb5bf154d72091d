"""Permission bits as `ls` shows them and as `chmod` reads them."""

import re

from core.linux.kernel.calls.files import Stat
from core.linux.kernel.inodes import DEVICE, DIRECTORY, FILE, SYMLINK

TYPE_LETTERS = {FILE: "-", DIRECTORY: "d", SYMLINK: "l", DEVICE: "c"}
WHO = {"u": 0o4700, "g": 0o2070, "o": 0o1007, "a": 0o7777}
BITS = {"r": 0o444, "w": 0o222, "x": 0o111, "s": 0o6000, "t": 0o1000}
SHIFTS = {"u": 6, "g": 3, "o": 0}
CLAUSE = re.compile(r"([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)")
MODE_MAX = 100  # characters


def mode_text(stat: Stat) -> str:
    """Return the type and the permissions, such as `drwxr-xr-x`."""
    letters = [letter if stat.mode & 0o400 >> place else "-" for place, letter in enumerate("rwxrwxrwx")]
    for place, bit, letter in ((2, 0o4000, "s"), (5, 0o2000, "s"), (8, 0o1000, "t")):
        if stat.mode & bit:
            letters[place] = letter if letters[place] == "x" else letter.upper()
    return TYPE_LETTERS[stat.kind] + "".join(letters)


def apply_mode(text: str, mode: int, *, is_directory: bool = False, umask: int = 0) -> int | None:
    """Return `mode` after a change such as `644` or `u+x,go-w`, or None if the change is not valid."""
    if len(text) > MODE_MAX:
        return None
    if re.fullmatch("0*[0-7]{1,4}", text):
        return int(text, 8)
    for clause in text.split(","):
        if not (found := CLAUSE.fullmatch(clause)):
            return None
        who = 0
        for letter in found[1]:
            who |= WHO[letter]
        for operator, letters in re.findall(r"([-+=])(\w*)", found[2]):
            bits = 0o111 if "X" in letters and (is_directory or mode & 0o111) else 0
            for letter in letters:
                bits |= (mode >> SHIFTS[letter] & 7) * 0o111 if letter in SHIFTS else BITS.get(letter, 0)
            bits &= who or ~umask
            mode = {"+": mode | bits, "-": mode & ~bits, "=": mode & ~(who or 0o7777) | bits}[operator]
    return mode
