"""Checks a plugin's arguments and options against `plugins.toml`, and names those that have no effect."""

import re
from collections.abc import Callable, Iterator
from pathlib import Path

from core.lib.kube.go.duration import parse_duration
from core.lib.kube.go.strconv import SYNTAX, quote
from core.lib.kube.settings.setting import Setting, read_declarations
from core.linux.programs.coredns.corefile import CorefileError, Directive, parse_error
from core.linux.programs.dns_messages import is_address

DECLARATIONS = Path(__file__).with_name("plugins.toml")
INTEGER = re.compile(r"[-+]?[0-9]{1,18}")


def check(path: str, directive: Directive) -> Setting:
    """Return the declaration of a valid plugin. Raises CorefileError."""
    tables, name = read_declarations(DECLARATIONS), directive.name
    if (plugin := tables["plugins"].get(name)) is None:
        raise parse_error(path, directive.line, f"Unknown directive '{name}'")
    try:
        _check_arguments(path, plugin, directive)
        for option in _options(directive) if name in tables else ():
            if option.name not in tables[name]:
                raise parse_error(path, option.line, f"unknown property '{option.name}'")
            _check_arguments(path, tables[name][option.name], option)
    except (CorefileError, ValueError) as error:
        raise CorefileError(f"plugin/{name}: {error}") from None
    return plugin


def without_effect(directive: Directive) -> Iterator[tuple[str, bool]]:
    """Yield the name of each ignored part of a valid plugin, and whether it is as kubeadm writes it."""
    tables, name = read_declarations(DECLARATIONS), directive.name
    if not (plugin := tables["plugins"][name]).acts:
        yield name, plugin.is_simulated(" ".join(directive.arguments)) and not directive.body
        return
    for option in _options(directive) if name in tables else ():
        if not (setting := tables[name][option.name]).acts:
            yield f"{name} {option.name}", setting.is_simulated(" ".join(option.arguments))


def is_host_entry(line: Directive) -> bool:
    """Report whether a line in the block of `hosts` gives an address its names."""
    return is_address(line.name) or ":" in line.name


def _options(directive: Directive) -> list[Directive]:
    return [each for each in directive.body if directive.name != "hosts" or not is_host_entry(each)]


def _check_arguments(path: str, setting: Setting, directive: Directive) -> None:
    """The type has a word for each of the first arguments. The range and the choices hold for the very first."""
    wrong_count = f"Wrong argument count or unexpected line ending after '{directive.words[-1]}'"
    if not setting.takes(len(directive.arguments)):
        raise parse_error(path, directive.line, wrong_count)
    values = [PARSERS[kind](text) for kind, text in zip(setting.type.split(), directive.arguments, strict=False)]
    if values and not setting.allows(values[0]):
        raise parse_error(path, directive.line, setting.message(directive.arguments[0]) or wrong_count)


def _integer(text: str) -> int:
    if not INTEGER.fullmatch(text):
        raise ValueError(f"strconv.Atoi: parsing {quote(text)}: {SYNTAX}")
    return int(text)


def _cache_ttl(text: str) -> int:
    if (seconds := _integer(text)) <= 0:
        raise ValueError(f"cache TTL can not be zero or negative: {seconds}")
    return seconds


def _address(text: str) -> str:
    _, has_port, port = text.rpartition(":")
    if not has_port:
        raise ValueError(f"address {text}: missing port in address")
    if port and not (INTEGER.fullmatch(port) and 0 <= int(port) <= 65535):
        raise ValueError(f"listen tcp: address {port}: invalid port")
    return text


def _percentage(text: str) -> int:
    if not text.endswith("%"):
        raise ValueError(f"last character of percentage should be `%`, but is: '{text[-1:]}'")
    if not 10 <= (percent := _integer(text[:-1])) <= 90:
        raise ValueError(f"percentage should fall in range [10, 90]: {percent}")
    return percent


PARSERS: dict[str, Callable[[str], object]] = {
    "string": str,
    "int": _integer,
    "duration": parse_duration,
    "ttl": _cache_ttl,
    "ttl-or-zone": lambda text: _cache_ttl(text) if INTEGER.fullmatch(text) else text,
    "address": _address,
    "percentage": _percentage,
}
