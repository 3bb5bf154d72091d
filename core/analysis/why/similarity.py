"""Decides whether one name was probably meant as another. A similarity ratio cannot tell a typo from a sibling."""

import re
from collections.abc import Callable, Mapping

WORD = re.compile(r"[a-z]+|\d+")
SUFFIX = re.compile(r"[-_.][a-z]{2,}|app|map|name|server|service|svc")
VARIANT = re.compile(
    r".(admin|backup|blue|cache|canary|db|dev|follower|green|old|prod|production|read|replica|ro|staging|test)"
)
"""Suffixes that distinguish one object from another."""
GENERIC = frozenset({
    *("svc", "service", "srv", "clusterip", "nodeport", "lb", "headless", "deploy", "deployment", "statefulset", "pod"),
    *("cm", "conf", "config", "configmap", "configs", "configuration", "map", "env", "settings"),
    *("secret", "secrets", "credentials", "creds", "pass", "password", "sa", "account", "serviceaccount"),
    *("pv", "pvc", "claim", "volume", "storage", "gateway", "app", "my"),
})  # fmt: skip
"""Words of a name that show what kind of object it is, but not what it is for."""
SYNONYMS = {
    **dict.fromkeys(("pass", "passwd", "pwd", "pw"), "password"),
    **dict.fromkeys(("postgresql", "pg"), "postgres"),
    "username": "user",
    "uri": "url",
    "hostname": "host",
    "db": "database",
    "cert": "crt",
}
NO_EVIDENCE = re.compile(r"|true|false|yes|no|enabled|v?[\d.]+", re.IGNORECASE)  # as the value of a label


def is_near(written: str, name: str) -> bool:
    """Return whether two names differ by a typo or a suffix."""
    short, long = sorted((written, name), key=len)
    suffix = long[len(short) :].lower() if short and long.startswith(short) else ""
    return is_typo(written, name) or bool(SUFFIX.fullmatch(suffix) and not VARIANT.fullmatch(suffix))


def is_typo(written: str, name: str) -> bool:
    """Return whether two names differ in case, in separators, or by one keystroke in a word. Numbers must be equal."""
    if written == name or re.findall(r"\d+", written) != re.findall(r"\d+", name):
        return False
    first, second = WORD.findall(written.lower()), WORD.findall(name.lower())
    if "".join(first) == "".join(second):
        return True
    pairs = [pair for pair in zip(first, second, strict=False) if pair[0] != pair[1]]
    return len(first) == len(second) and len(pairs) == 1 and _is_one_keystroke(*sorted(pairs[0], key=len))


def has_same_stem(written: str, name: str) -> bool:
    """Return whether two names differ only in generic words, as `shop-service` and `shop-svc` do."""
    stem = _words(written) - GENERIC
    return bool(stem) and stem == _words(name) - GENERIC


def is_related(written: str, name: str) -> bool:
    """Return whether one name has all distinctive words of the other, and they are no siblings."""
    first, second = _words(written), _words(name)
    if first - GENERIC and second - GENERIC:
        first, second = first - GENERIC, second - GENERIC
    return (first <= second or second <= first) and not _variants(first ^ second)


def is_sibling(written: str, name: str) -> bool:
    """Return whether two names differ only in a number, or in a word such as `canary`."""
    difference = (_words(written) ^ _words(name)) - GENERIC
    return bool(difference) and difference == _variants(difference)


def is_same_setting(written: str, name: str) -> bool:
    """Return whether two different keys or variables mean the same, as `PG_PASS` and `POSTGRES_PASSWORD` do."""
    return written != name and (is_typo(written, name) or _terms(written) == _terms(name))


def is_related_key(written: str, variable: str, key: str) -> bool:
    """Return whether a key has the same last word as the one that a variable asks for, and no contradicting word."""
    desired, found = _terms(written), _terms(key)
    if found == _terms(variable):
        return True
    named = {*desired, *_terms(variable)}
    is_privileged = bool({"root", "admin"} & {*found} - named)
    has_same_words = {*found} <= named or {*desired} <= {*found}
    return desired[-1:] == found[-1:] and has_same_words and not is_privileged


def _words(name: str) -> set[str]:
    return set(WORD.findall(name.lower()))


def _variants(words: set[str]) -> set[str]:
    return {word for word in words if word.isdigit() or word == "v" or VARIANT.fullmatch(f"-{word}")}


def _terms(name: str) -> list[str]:
    words = WORD.findall(re.sub(r"(?<=[a-z])(?=[A-Z])", "_", name).lower())
    return [SYNONYMS.get(word, word) for word in words]


def _is_one_keystroke(short: str, long: str) -> bool:
    """Another letter in a short word or at the end makes a sibling, as in `db-ro` and `db-rw`, or `zoneA` and `zoneB`."""
    at = next(index for index, letter in enumerate(long) if short[index : index + 1] != letter)
    if len(short) < len(long):
        return len(short) > 1 and short[at:] == long[at + 1 :]
    is_swapped = short[at:] == long[at : at + 2][::-1] + long[at + 2 :]
    return is_swapped or (len(long) > 3 and at < len(long) - 1 and short[at + 1 :] == long[at + 1 :])


def corrected_labels(
    selector: Mapping[str, str],
    labels: Mapping[str, str],
    is_similar: Callable[[str, str], bool] = is_near,
    *,
    by_value: bool = False,
) -> dict[str, str]:
    """Return the labels that a selector nearly matches, or nothing if one of its entries has no counterpart.

    With `by_value`, `name: web` also stands for `app: web`.
    """
    corrected = {}
    for key, value in selector.items():
        keys = [key] if key in labels else [each for each in labels if is_typo(key, each)]
        if by_value and not keys and not NO_EVIDENCE.fullmatch(value):
            keys = [each for each in labels if labels[each] == value]
        if len(keys) != 1 or not (labels[keys[0]] == value or is_similar(value, labels[keys[0]])):
            return {}
        corrected[keys[0]] = labels[keys[0]]
    return corrected
