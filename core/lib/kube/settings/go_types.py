"""The types of the settings of Go programs. Each parser raises ValueError with the message of the real library."""

import re
from collections.abc import Callable
from ipaddress import ip_address, ip_network
from typing import Any

from core.lib.kube import quantities
from core.lib.kube.go import flags
from core.lib.kube.go.duration import parse_duration
from core.lib.kube.go.strconv import SYNTAX, parse_bool, parse_int, quote
from core.lib.kube.settings.setting import Setting

PORT_MAX = 65535
PORT_RANGE = re.compile(r"([0-9]{1,9})(?:([-+])([0-9]{1,9}))?")
URL = re.compile(r"(?:https?|unixs?)://([^/]*)(/.*)?", re.DOTALL)
CIPHER_SUITE = re.compile(
    r"TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256|(ECDHE_)?RSA_WITH_3DES_EDE_CBC_SHA"
    r"|ECDHE_(ECDSA|RSA)_WITH_CHACHA20_POLY1305(_SHA256)?|(ECDHE_ECDSA|ECDHE_RSA|RSA)_WITH_"
    r"(RC4_128_SHA|AES_128_(CBC_SHA|CBC_SHA256|GCM_SHA256)|AES_256_(CBC_SHA|GCM_SHA384)))"
)
FLAG_KINDS = {
    **{kind: kind for kind in flags.KINDS.values()},
    **dict.fromkeys(("gates", "map", "thresholds", "ciphers"), flags.STRINGS),
    "uint": flags.INT,
}


def flag_of(setting: Setting) -> flags.Flag:
    """Return how a `FlagSet` reads the flag of a setting."""
    short = {"help": "h", "v": "v"}.get(setting.flag or setting.name, "")
    return flags.Flag(FLAG_KINDS.get(setting.type, flags.STRING), short=short)


def parse_value(setting: Setting, text: str) -> Any:
    """Return the value of a flag. Raises ValueError."""
    return PARSERS[setting.type](text)


def rejected_item(setting: Setting, value: Any) -> Any:
    """Return the parsed value, or the first item of a list, that the setting does not allow. None if all are valid."""
    is_valid = ITEM_CHECKS.get(setting.type, setting.allows)
    return next((item for item in (value if isinstance(value, list) else [value]) if not is_valid(item)), None)


def _items(text: str) -> list[str]:
    return [item.strip(" ") for item in text.split(",") if item.strip(" ")]


def _pairs(text: str, separator: str = "=") -> dict[str, str]:
    parts = [item.partition(separator) for item in _items(text)]
    if not all(found for _, found, _ in parts):
        raise ValueError(f"malformed pair, expect string{separator}string")
    return {key.strip(" "): value.strip(" ") for key, _, value in parts}


def _gates(text: str) -> dict[str, bool]:
    gates = {}
    for item in _items(text):
        name, has_value, value = (part.strip(" ") for part in item.removeprefix("kube:").partition("="))
        if not has_value:
            raise ValueError(f"missing bool value for {name}")
        try:
            gates[name] = parse_bool(value)
        except ValueError as error:
            raise ValueError(f"invalid value of {name}={value}, err: {error}") from None
    return gates


def _unsigned(text: str) -> int:
    if text.startswith("-"):
        raise ValueError(f"strconv.ParseUint: parsing {quote(text)}: {SYNTAX}")
    return parse_int(text)


def _float(text: str) -> float:
    try:
        return float(text)
    except ValueError:
        raise ValueError(f"strconv.ParseFloat: parsing {quote(text)}: {SYNTAX}") from None


def _address(text: str) -> str:
    try:
        return text and str(ip_address(text.strip(" ")))
    except ValueError:
        raise ValueError(f"failed to parse IP: {quote(text)}") from None


def _port_range(text: str) -> range:
    if not (found := PORT_RANGE.fullmatch(text.strip(" ") or "0")):
        wrong = next((part for part in re.split("[-+]", text, maxsplit=1) if not part.isdecimal()), text)
        raise ValueError(f"strconv.Atoi: parsing {quote(wrong)}: {SYNTAX}")
    low = int(found[1])
    high = int(found[3] or low) + (low if found[2] == "+" else 0)
    if max(low, high) > PORT_MAX:
        raise ValueError(f"the port range cannot be greater than {PORT_MAX}: {text}")
    if high < low:
        raise ValueError(f"end port cannot be less than start port: {text}")
    return range(low, high + 1)


def _urls(text: str) -> list[str]:
    for url in _items(text):
        if not (found := URL.fullmatch(url)):
            raise ValueError(f"URL scheme must be http, https, unix, or unixs: {url}")
        if url.startswith("http") and ":" not in found[1]:
            raise ValueError(f'URL address does not have the form "host:port": {url}')
        if url.startswith("http") and found[2]:
            raise ValueError(f"URL must not contain a path: {url}")
    return _items(text)


def _is_network(text: str) -> bool:
    try:
        ip_network(text, strict=False)
    except ValueError:
        return False
    return "/" in text


PARSERS: dict[str, Callable[[str], Any]] = {
    "bool": parse_bool,
    "int": parse_int,
    "int32": parse_int,
    "uint": _unsigned,
    "float": _float,
    "duration": parse_duration,
    "quantity": lambda text: float(quantities.parse(text)),
    "string": str,
    "file": str,
    "strings": _items,
    "ciphers": _items,
    "cidrs": _items,
    "map": _pairs,
    "thresholds": lambda text: _pairs(text, "<"),
    "gates": _gates,
    "ip": _address,
    "port-range": _port_range,
    "urls": _urls,
}
ITEM_CHECKS: dict[str, Callable[[Any], object]] = {"ciphers": CIPHER_SUITE.fullmatch, "cidrs": _is_network}
