"""Judges a value by its form and its key: could it be a password, and could it occur in a text by chance?"""

import re
from collections.abc import Container
from functools import lru_cache
from typing import NamedTuple

LENGTH_MIN = 4  # characters; a shorter value, such as `1` or `on`, occurs in any text
DISTINCTIVE_MIN = 6
LONG_MIN = 8
PASSWORD_KEY = re.compile(r"(?i)pass|pwd|secret|token|credential|key(?![a-z])|(?<![a-z])(?:pw|pin|auth)(?![a-z])")
SETTING_KEY = re.compile(
    r"(?i)(?:user|name|login|host|server|service|addr|address|endpoint|domain|port|protocol|scheme|database|(?<![a-z])db"
    r"|schema|namespace|type|kind|mode|level|env|environment|region|bucket|image|version|driver|provider|app|role"
    r"|node|zone|tier|team|group|target|backend|upstream|realm|path|dir|file)s?$"
)
PASSWORD_FILE = re.compile(r"(?i)(?:\.env|(?:pass|password|secret|token|key)[._-]?(?:file|app))$")
COMMON_WORDS = frozenset(
    """
    true false True False null none default password passwd secret secrets token admin root user username localhost cluster
    http https grpc kubernetes kubectl kubeadm kubelet helm docker bash curl wget sleep echo busybox alpine nginx httpd
    postgres postgresql psql mysql mariadb redis mongo mongodb rabbitmq memcached wordpress keycloak grafana prometheus
    application container controller scheduler deployment namespace service configmap database frontend backend
    127.0.0.1 0.0.0.0 kube-system
    """.split()  # noqa: SIM905
)
"""Keywords and the names of programs, which are also popular user names and passwords."""


class Value(NamedTuple):
    """A confidential text, and the key or flag under which it was found, if any."""

    text: str
    key: str = ""


def is_distinctive(text: str) -> bool:
    """Return whether a text is unlikely to occur by chance, as a word or a small number does."""
    return len(text) >= (LONG_MIN if text.isdigit() else DISTINCTIVE_MIN) and not text.isalpha()


def is_telling(text: str) -> bool:
    """Return whether a text identifies a value even inside a longer word."""
    return len(text) >= LONG_MIN or is_distinctive(text)


@lru_cache(4096)
def is_setting(key: str) -> bool:
    """Return whether a key names something that a Secret often has beside a password, such as a host or a user."""
    return bool(SETTING_KEY.search(key)) and not PASSWORD_FILE.search(key)


def is_public(value: Value, names: Container[str]) -> bool:
    """Return whether a mask on each occurrence of a value would damage other text, and so give the value away.

    `names` are the words that an outlet shows anyway. A likely password is confidential even if it is among them.
    """
    text = value.text
    if len(text) < LENGTH_MIN or text in COMMON_WORDS:
        return True
    is_likely_password = not is_setting(value.key) and is_telling(text)
    return text in names and not is_likely_password
