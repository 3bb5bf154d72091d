"""Checks a directive of nginx against `directives.toml`: where it stands, and its arguments. Pure."""

from collections.abc import Callable
from ipaddress import ip_network
from math import inf
from pathlib import Path

from core.lib.kube.settings.setting import Setting, read_declarations
from core.linux.programs.dns_messages import is_address
from core.linux.programs.servers.lifecycle import number_of, port_of
from core.linux.programs.servers.nginx.syntax import ConfigError, Directive
from core.linux.programs.servers.nginx.values import parameter_error, value_error

DECLARATIONS = Path(__file__).with_suffix(".toml")
USUAL_PLACE = ("http", "server", "location")
IN_UPSTREAM = {
    "server": Setting("server", place=["upstream"], arguments=(1, inf), acts=True),
    "resolver": Setting("resolver", place=["upstream"], arguments=(1, inf)),
}
ONLY_PARAMETERS = ("limit_req", "open_file_cache")  # in other directives, parameters follow the first argument
LISTEN_FLAGS = ("default", "default_server", "ssl", "http2", "quic", "deferred", "bind", "reuseport", "proxy_protocol")
LISTEN_OPTIONS = ("backlog", "fastopen", "ipv6only", "rcvbuf", "sndbuf", "so_keepalive")
URL_STARTS = ("http://", "https://", "$scheme")
COMPARISONS, FILE_TESTS = ("=", "!=", "~", "~*", "!~", "!~*"), ("-f", "-d", "-e", "!-f", "!-d", "!-e")


def declaration(name: str, context: str = "") -> Setting | None:
    """Return the declaration of a directive, if nginx has it."""
    if context == "upstream" and name in IN_UPSTREAM:
        return IN_UPSTREAM[name]
    return read_declarations(DECLARATIONS)["directives"].get(name)


def check(directive: Directive, context: str, *, is_repeated: bool) -> None:
    """Raise ConfigError if a directive is invalid in a block of the kind `context`."""
    name, args = directive.name, directive.args
    if (setting := declaration(name, context)) is None:
        raise ConfigError(f'unknown directive "{name}"', directive)
    if context not in (setting.place or USUAL_PLACE):
        raise ConfigError(f'"{name}" directive is not allowed here', directive)
    if (setting.type == "block") != (directive.block is not None):
        problem = 'has no opening "{"' if directive.block is None else 'is not terminated by ";"'
        raise ConfigError(f'directive "{name}" {problem}', directive)
    if not setting.takes(len(args)):
        raise ConfigError(f'invalid number of arguments in "{name}" directive', directive)
    if setting.once and is_repeated:
        raise ConfigError(f'"{name}" directive is duplicate', directive)
    if parameters := read_declarations(DECLARATIONS).get(name):
        problem = parameter_error(parameters, args if name in ONLY_PARAMETERS else args[1:])
    else:
        problem = CHECKS[name](name, args) if name in CHECKS else value_error(setting, args)
    if problem:
        raise ConfigError(problem, directive)


def is_usual(directive: Directive) -> bool:
    """Report whether a directive without effect has the value that the image's own configuration gives it."""
    setting = declaration(directive.name)
    return setting is not None and setting.fixed == " ".join(directive.args)


def listen_address(text: str) -> tuple[str, int]:
    """Return the address and the port, which is 0 if it is invalid. An IPv6 address keeps its brackets."""
    host, _, port = text.rpartition(":")
    if not host and not port.isdecimal():
        host, port = text, "80"
    return {"": "0.0.0.0", "*": "0.0.0.0", "localhost": "127.0.0.1"}.get(host, host), port_of(port)


def condition_of(args: list[str]) -> list[str]:
    """Return the words of an `if` without its parentheses."""
    words = [args[0][1:], *args[1:]]
    words[-1] = words[-1][:-1]
    return words[not words[0] : len(words) - (not words[-1])]


def _check_listen(name: str, args: list[str]) -> str:
    host, port = listen_address(args[0])
    if not port:
        return f'invalid port in "{args[0]}" of the "listen" directive'
    if not (is_address(host) or host.startswith("[")):
        return f'host not found in "{args[0]}" of the "listen" directive'
    wrong = [each for each in args[1:] if each not in LISTEN_FLAGS and each.partition("=")[0] not in LISTEN_OPTIONS]
    return f'invalid parameter "{wrong[0]}"' if wrong else ""


def _check_return(name: str, args: list[str]) -> str:
    is_valid = number_of(args[0], 999) is not None or (len(args) == 1 and args[0].startswith(URL_STARTS))
    return "" if is_valid else f'invalid return code "{args[0]}"'


def _check_network(name: str, args: list[str]) -> str:
    try:
        ip_network("0.0.0.0/0" if args[0] == "all" else args[0], strict=False)
    except ValueError:
        return f'invalid parameter "{args[0]}"'
    return ""


def _check_error_page(name: str, args: list[str]) -> str:
    for each in args[:-1]:
        if (code := number_of(each.removeprefix("=") or "0", 999)) is None:
            return f'invalid value "{each}"'
        if not (300 <= code <= 599 or each.startswith("=")):
            return f'value "{each}" must be between 300 and 599'
    return ""


def _check_if(name: str, args: list[str]) -> str:
    words = condition_of(args) if args[0].startswith("(") and args[-1].endswith(")") else []
    is_comparison = len(words) == 1 or (len(words) == 3 and words[1] in COMPARISONS)
    is_valid = words[0].startswith("$") if is_comparison else len(words) == 2 and words[0] in FILE_TESTS
    return "" if is_valid else f'invalid condition "{(words or args)[0]}"'


def _problem(is_valid: Callable[[list[str]], object], message: str) -> Callable[[str, list[str]], str]:
    """Return a check whose message can name the first argument as `{0}` and the last as `{1}`."""
    return lambda name, args: "" if is_valid(args) else message.format(args[0], args[-1])


CHECKS: dict[str, Callable[[str, list[str]], str]] = {
    "listen": _check_listen,
    "return": _check_return,
    "error_page": _check_error_page,
    "if": _check_if,
    **dict.fromkeys(("allow", "deny"), _check_network),
    **dict.fromkeys(
        ("proxy_redirect", "proxy_cookie_domain", "proxy_cookie_flags", "proxy_cookie_path"),
        _problem(lambda a: len(a) > 1 or a[0] in ("off", "default"), 'invalid parameter "{0}"'),
    ),
    "location": _problem(lambda a: len(a) == 1 or a[0] in ("=", "~", "~*", "^~"), 'invalid location modifier "{0}"'),
    "proxy_pass": _problem(lambda a: a[0].startswith(("http://", "https://", "$")), "invalid URL prefix"),
    "rewrite": _problem(
        lambda a: a[2:] in ([], ["last"], ["break"], ["redirect"], ["permanent"]), 'invalid parameter "{1}"'
    ),
    "set": _problem(lambda a: a[0].startswith("$"), 'invalid variable name "{0}"'),
    "try_files": _problem(lambda a: not a[-1].startswith("=") or number_of(a[-1][1:], 999), 'invalid code "{1}"'),
}
