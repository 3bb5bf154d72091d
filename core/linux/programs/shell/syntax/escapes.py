"""Backslash escapes and quoting."""

import re

from core.linux.kernel.encoding import from_text

LETTERS = {"a": "\a", "b": "\b", "e": "\x1b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v", "\\": "\\"}
HEX, UNICODE = r"|x[0-9a-fA-F]{1,2}", r"|u[0-9a-fA-F]{1,4}|U[0-9a-fA-F]{1,8}"
OCTAL, ZERO_OCTAL = r"|[0-7]{1,3}", r"|0[0-7]{0,3}"
SAFE = re.compile(r"[\w@%+=:,./-]+", re.ASCII)
CONTROL = re.compile(r"[\x00-\x1f\x7f]")


def unescape(text: str, extras: str) -> tuple[str, bool]:
    r"""Replace the escapes in LETTERS and those that the expression `extras` adds. Return whether `\c` cut the text."""
    pieces, position = [], 0
    for found in re.finditer(rf"\\([abefnrtv\\]{extras})", text):
        pieces.append(text[position : found.start()])
        code, position = found[1], found.end()
        if code == "c":
            return "".join(pieces), True
        if code[0] in "01234567":
            pieces.append(chr(int(code, 8) & 0xFF))
        elif code[0] in "xuU":
            number = int(code[1:], 16)
            pieces.append(chr(number) if code[0] == "x" else from_text(chr(min(number, 0x10FFFF))))
        else:
            pieces.append(LETTERS.get(code, code))
    return "".join(pieces) + text[position:], False


def single_quoted(text: str, apostrophe: str = "'\"'\"'") -> str:
    """Return `text` in single quotes."""
    return "'" + text.replace("'", apostrophe) + "'"


def quoted_if_needed(text: str) -> str:
    """Return `text` as a trace shows it."""
    return text if SAFE.fullmatch(text) or text in ("[", "]") else single_quoted(text, "'\\''")


def backslash_quoted(text: str) -> str:
    """Return `text` as bash's `printf %q` does."""
    if CONTROL.search(text):
        table = {code: f"\\{code:03o}" for code in (*range(32), 127)} | {ord(v): f"\\{k}" for k, v in LETTERS.items()}
        return "$'" + text.translate(table | {ord("'"): "\\'", 27: "\\E"}) + "'"
    return re.sub(r"([ !\"$&'()*,;<>?\[\\\]^`{|}]|^[#~])", r"\\\1", text) or "''"
