"""Writes `core/linux/programs/manual/busybox.toml` from Debian's BusyBox.

Its help omits many options, so this asks each applet's parser. Every command ends in an invalid option, and does nothing.
"""

import string
from pathlib import Path

from core.linux.programs import manual
from core.linux.programs.shell.flavors import names
from tests.support.linux.programs.record_options import LONG, OPTION, PROGRAMS, SHORT, entry, is_rejected, run

ALIASES = {"egrep": "grep", "fgrep": "grep", "gunzip": "gzip", "zcat": "gzip"}
APPLETS = sorted({*PROGRAMS, *ALIASES, *names("awk which xxd")})
IN_IMAGES = {
    "gunzip": "--to-stdout",
    "gzip": "--to-stdout",
    "netstat": "-W -p",
    "od": "-B -D -H -I -L -O -X",
    "sort": "-h",
    "tar": "-T -X --exclude --exclude-from --files-from",
    "wget": "--timeout",
}
"""More options in the source of BusyBox 1.37. Debian's build is older, and has fewer features than those of the images."""


def accepted(name, options):
    """Return the options that an applet's parser gets past."""
    errors = run("sh", "-c", f'for each; do busybox {name} "$each" {SHORT} {SHORT}; done', "sh", *options)[0]
    return [each for each in options if not is_rejected(each, errors)]


def long_options(name):
    """The empty name abbreviates every long option, so the error lists them, except for some aliases."""
    error = run("busybox", name, "--=", SHORT, SHORT)[0].partition("\n")[0]
    if "unrecognized" in error:
        return []
    of_gnu = manual.real_options(ALIASES.get(name, name))
    return OPTION.findall(error) + accepted(name, [each for each in of_gnu if each.startswith("--")])


def entries():
    for name in APPLETS:
        error, status = run("busybox", name, LONG)
        parses_long = is_rejected(LONG, error)
        if parses_long or "invalid option" in error:
            options = accepted(name, [f"-{each}" for each in string.ascii_letters + string.digits])
            options += long_options(name) if parses_long else ()
            yield entry(name, [*options, *IN_IMAGES.get(name, "").split()], status=status, parses_long=parses_long)


if __name__ == "__main__":
    heading = "# Written by `python -m tests.support.linux.programs.record_busybox`.\n"
    Path(manual.__file__).with_name("busybox.toml").write_text(heading + "".join(entries()))
