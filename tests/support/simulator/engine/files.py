"""The encodings in which editors save text, and the error of a full disk."""

import errno

SAVED = {
    "UTF-8": lambda text: text.encode(),
    "byte order mark": lambda text: text.encode("utf-8-sig"),
    "two byte order marks": lambda text: f"\ufeff{text}".encode("utf-8-sig"),
    "CRLF": lambda text: text.replace("\n", "\r\n").encode(),
    "CR": lambda text: text.replace("\n", "\r").encode(),
}
"""Ways to save a text, all of which must be read alike."""
UTF_16 = {
    "UTF-16 from PowerShell": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
    "UTF-16 big-endian": lambda text: f"\ufeff{text}".encode("utf-16-be"),
}
"""Only a manifest can also be saved in these ways."""


def full_disk(*args, **options):
    raise OSError(errno.ENOSPC, "No space left on device")
