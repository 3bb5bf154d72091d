"""Writes `core/linux/programs/manual/real.toml` from the programs on a Debian machine with BusyBox and the test tools.

A program's options are those that its help names, those of BusyBox's help that it accepts, and those in UNDOCUMENTED.
"""

import json
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path
from textwrap import fill

from core.linux.programs import manual
from core.linux.programs.openssl.encodings import DIGESTS
from core.linux.programs.openssl.main import COMMANDS
from core.linux.programs.shell.flavors import names

PROGRAMS = names(
    "base64 basename cat chgrp chmod chown cmp column comm cp curl cut date df diff dirname du env fallocate findmnt "
    "flock fold free getent grep groups gzip head hexdump hostname id install journalctl jq ln ls md5sum mkdir mktemp "
    "mountpoint mv netstat nice nl nohup nproc od paste pgrep printenv readlink realpath rev rm rmdir sed seq setsid "
    "sha1sum sha256sum sha512sum shuf sort ss stat sysctl systemctl tac tail tar tee timeout touch tr truncate tty uname "
    "uniq unlink uptime watch wc wget whoami xargs"
)
DIGITS = " ".join(f"-{digit}" for digit in range(10))
UNDOCUMENTED = {
    **dict.fromkeys(("diff", "fold", "grep", "gzip", "head", "nice", "tail", "uniq"), DIGITS),
    "kubectl": "alpha convert help krew kuberc options --record",
    "helm": "del delete dep dependencies fetch hist inspect ls un --atomic --force",
    "wget": "-n",
    "systemctl": "--no-legend",
    "date": "--rfc-822 --rfc-2822",
}
LONG, SHORT = "--no-such-option", "-%"
OPTION = re.compile(r"(?<![\w-])(--\w[\w.-]*\w|-[\w#:?](?!\w))")
PATH = f"{Path('.venv/test-tools/bin').resolve()}:{os.environ['PATH']}"


def run(*argv):
    with tempfile.TemporaryDirectory() as empty:
        done = subprocess.run(argv, input="", capture_output=True, text=True, cwd=empty, env={"PATH": PATH}, timeout=90)
    return done.stderr + done.stdout, done.returncode


def is_rejected(option, errors):
    if option.startswith("--"):
        return f"unrecognized option '{option}'" in errors
    return f"invalid option -- '{option[1]}'" in errors


def error_of(name, option):
    """Return the first line of the error with a placeholder for the option, and the line that points to the help."""
    first, *others = run(name, option)[0].strip().split("\n")
    hints = [line for line in others if "try " in line.lower()]
    return "\n".join([first.replace(option.lstrip("-"), "{}"), *hints[:1]])


def entry(name, options, **more):
    listed = fill(" ".join(sorted(set(options))), 120, break_on_hyphens=False)
    fields = "".join(f"{key} = {json.dumps(value)}\n" for key, value in more.items())
    return f'\n["{name}"]\n{fields}options = """\n{listed}"""\n'


def subcommands(*command):
    """Return the commands that a help text of kubectl or Helm lists."""
    text = run(*command, "--help")[0]
    lists = re.findall(r"^\w.*Commands.*:\n((?:  .*\n)+)", text, re.MULTILINE)
    return text, re.findall(r"^  ([a-z][\w-]*) ", "".join(lists), re.MULTILINE)


def flags_below(*command):
    text, words = subcommands(*command)
    listed = re.findall(r"^ +(?:(-\w), )?(--[\w-]+)", text, re.MULTILINE)
    return {flag for pair in listed for flag in pair if flag}.union(*(flags_below(*command, word) for word in words))


def cobra_entries(name, help_command):
    verbs, everywhere = subcommands(name)[1], set(OPTION.findall(run(name, help_command)[0]))
    yield entry(name, [*verbs, *everywhere, *UNDOCUMENTED[name].split()])
    for verb in verbs:
        yield entry(f"{name} {verb}", flags_below(name, verb) - everywhere)


def entries():
    yield from cobra_entries("kubectl", "options")
    yield from cobra_entries("helm", "help")
    for name in sorted(each for each in PROGRAMS if shutil.which(each, path=PATH)):
        text = run(name, "--help", *["all"] * (name == "curl"))[0]
        options = OPTION.findall(f"{text} {UNDOCUMENTED.get(name, '')}")
        of_busybox = set(OPTION.findall(run("busybox", name, "--help")[0])) - set(options)
        options += [each for each in of_busybox if not is_rejected(each, run(name, each, SHORT, SHORT)[0])]
        short = error_of(name, "-Z" if name == "jq" else SHORT)  # jq takes SHORT for a filter
        yield entry(name, options, status=run(name, LONG)[1], long=error_of(name, LONG), short=short)
    algorithms = run("openssl", "list", "-1", "-cipher-commands", "-digest-commands")[0].split()
    algorithms += ["aes128", "aes192", "aes256"]
    yield entry("openssl algorithms", algorithms)
    yield entry("openssl", run("openssl", "list", "-1", "-commands")[0].split())
    for name in sorted(set(COMMANDS) - set(DIGESTS)):
        yield entry(f"openssl {name}", re.findall(r"^ (-\w[\w-]*)", run("openssl", name, "-help")[0], re.MULTILINE))


if __name__ == "__main__":
    heading = "# Written by `python -m tests.support.linux.programs.record_options`.\n"
    Path(manual.__file__).with_name("real.toml").write_text(heading + "".join(entries()))
