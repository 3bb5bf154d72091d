"""Reads AppArmor profiles. Of their rules, the simulator enforces those that deny reading or writing a path."""

import re
from typing import NamedTuple

DEFAULT_PROFILE, UNCONFINED = "cri-containerd.apparmor.d", "unconfined"
LOADED = "/sys/kernel/security/apparmor/policy/profiles"
"""The directory on a node that has the text of each loaded profile, under its name."""
SIZE_MAX, RULES_MAX = 16 << 10, 64
NOTICE = (
    "of an AppArmor profile, the simulator enforces only the rules that deny reading or writing a path without braces"
)
COMMENT = re.compile(r"#.*|^[ \t]*+(?:include|abi)\b.*", re.MULTILINE)
PROFILE = re.compile(r'profile\s++"?(?P<name>\w[-\w.]{0,127}+)"?(?:\s[^{}]*+)?\{(?P<body>.*)\}', re.DOTALL | re.ASCII)
DENY = re.compile(r"\bdeny\s++(?:file\s++)?(/[^\s{}\0]{0,200}+)\s++([a-z]++)\s*+,")


class Profile(NamedTuple):
    """A profile's name, and the patterns of the paths that it denies."""

    name: str
    unreadable: tuple[str, ...]
    unwritable: tuple[str, ...]


def parse(text: str) -> Profile:
    """Return the one profile in a file. Raises ValueError."""
    if len(text) > SIZE_MAX:
        raise ValueError(f"cluster-viz: a profile can have {SIZE_MAX >> 10} KiB")
    text = COMMENT.sub("", text).replace("@{PROC}", "/proc").strip()
    if text.count("{") != text.count("}"):
        raise ValueError("syntax error, unexpected end of file")
    if (found := PROFILE.fullmatch(text)) is None or "profile" in found["body"].split():
        raise ValueError("cluster-viz: a file must hold exactly one block of the form `profile NAME { ... }`")
    if found["body"].strip()[-1:] not in ("", ","):
        raise ValueError("syntax error, unexpected TOK_CLOSE, expecting TOK_END_OF_RULE")
    if len(rules := DENY.findall(found["body"])) > RULES_MAX:
        raise ValueError(f"cluster-viz: a profile can deny {RULES_MAX} paths")
    unreadable, unwritable = (tuple(path for path, modes in rules if mode in modes) for mode in "rw")
    return Profile(found["name"], unreadable, unwritable)
