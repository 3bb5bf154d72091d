"""The command line of curl, and the request that it describes."""

import re
from dataclasses import dataclass
from itertools import islice, product
from typing import NoReturn
from urllib.parse import quote_plus

from core.linux.kernel.calls import System
from core.linux.kernel.limits import STRING_MAX
from core.linux.programs.clients.connecting import is_own_source, number
from core.linux.programs.clients.urls import FORM, Url, basic_authorization, merge_headers, read_input
from core.linux.programs.dns_messages import is_address
from core.linux.programs.http import Request
from core.linux.programs.options import Options, fail, parse

VERSION = "8.14.1"
URLS_MAX, GLOBS_MAX = 1000, 8
DATA = ("d", "data-raw", "data-binary", "data-urlencode", "json")
NUMBERS = {"m": "--max-time"} | {
    name: f"--{name}" for name in ("connect-timeout", "retry", "retry-delay", "max-redirs")
}
SHORT = "sSfIivLkGOVgN4qo:H:d:X:m:w:u:A:e:b:D:T:E:"
"""`-N`, `-4`, `-q`, `--http1.1` and `--noproxy` ask for what the simulated curl always does."""
LONG = {
    "silent": "s",
    "show-error": "S",
    "fail": "f",
    "head": "I",
    "include": "i",
    "verbose": "v",
    "location": "L",
    "insecure": "k",
    "get": "G",
    "remote-name": "O",
    "version": "V",
    "globoff": "g",
    "no-buffer": "N",
    "ipv4": "4",
    "output": "o:",
    "header": "H:",
    "data": "d:",
    "request": "X:",
    "max-time": "m:",
    "write-out": "w:",
    "user": "u:",
    "user-agent": "A:",
    "referer": "e:",
    "cookie": "b:",
    "dump-header": "D:",
    "interface": "interface:",
    "cert": "E:",
    "key": "key:",
    "upload-file": "T:",
    **{name: name for name in ("fail-with-body", "retry-connrefused", "retry-all-errors", "no-progress-meter")},
    **{name: name for name in ("http1.1", "compressed")},
    **{name: f"{name}:" for name in (*DATA[1:], *list(NUMBERS)[1:], "resolve", "cacert", "url", "noproxy")},
}
HELP = "try 'curl --help' or 'curl --manual' for more information"
GLOB = re.compile(r"\[([0-9]{1,9})-([0-9]{1,9})\]|\{([^{}]{1,1000})\}")


@dataclass(frozen=True, slots=True)
class Settings:
    """`data` is the body that the options describe, or None."""

    options: Options
    urls: list[str]
    data: str | None

    def number(self, name: str, default: float) -> float:
        """Return the value of one of the options in NUMBERS."""
        value = number(self.options.get(name))
        return default if value is None else value

    def request(self, url: Url, *, keeps_body: bool, is_first_host: bool) -> Request:
        """Return the request for a URL. After a redirect to another host, it has no credentials."""
        options, target = self.options, url.target
        body = self.data if keeps_body else None
        if "G" in options and body is not None:
            target, body = f"{target}{'&' if '?' in target else '?'}{body}", None
        credentials = options.get("u", url.credentials) if is_first_host else ""
        kind = "application/json" if "json" in options else FORM
        headers = [
            ("Host", url.host_header),
            *([basic_authorization(credentials)] if credentials else ()),
            ("User-Agent", options.get("A", f"curl/{VERSION}")),
            ("Accept", kind if "json" in options else "*/*"),
            *([("Accept-Encoding", "deflate, gzip")] if "compressed" in options else ()),
            *((name, options.get(option)) for option, name in (("e", "Referer"), ("b", "Cookie")) if option in options),
            *([("Content-Length", str(len(body)))] if body is not None else ()),
            *([("Content-Type", kind)] if body is not None and "T" not in options else ()),
        ]
        private = ("host:", "authorization:", "cookie:")
        given = [line for line in options.all("H") if is_first_host or not line.lower().startswith(private)]
        usual = "HEAD" if "I" in options else "GET" if body is None else "PUT" if "T" in options else "POST"
        return Request(options.get("X", usual), target, merge_headers(headers, given), body or "")

    def fixed_address(self, url: Url) -> str:
        """Return the address that `--resolve` gives a host and port, or nothing."""
        entries = (each.rpartition(":") for each in self.options.all("resolve"))
        wanted = (f"{url.host}:{url.port}", f"*:{url.port}")
        return next((address for key, _, address in entries if key in wanted and is_address(address)), "")

    def output_path(self, index: int) -> str:
        """Return where the response to the URL number `index` goes. `-` is standard output."""
        outputs = [(name, value) for name, value in self.options.given if name in ("o", "O")]
        is_pattern = len(self.urls) > len(self.options.operands) + len(self.options.all("url"))
        position = 0 if is_pattern else index  # the URLs of a pattern share one output
        name, value = outputs[position] if position < len(outputs) else ("o", "-")
        return value if name == "o" else Url.parse(self.urls[index]).file_name or "curl_response"


def read_settings(system: System) -> Settings:
    """Parse the arguments, or end the process."""
    options = parse(system, SHORT, LONG, status=2)
    if "V" in options:
        system.print(f"curl {VERSION} (simulated by cluster-viz)\nProtocols: http https")
        system.exit(0)
    for name, written in NUMBERS.items():
        if name in options and number(options.get(name)) is None:
            _refuse(system, f"option {written}: expected a proper numerical parameter")
    if "=" not in options.get("b", "=") or options.get("w").startswith("@"):
        system.not_simulated("reading cookies or a format from a file with curl")
    if "interface" in options and not is_own_source(system, options.get("interface").rpartition("!")[2]):
        fail(system, "(45) Failed binding local connection end", 45)
    for entry in options.all("resolve"):
        if entry.count(":") != 2 or not is_address(entry.rpartition(":")[2]):
            fail(system, f"(49) Could not parse CURLOPT_RESOLVE entry '{entry}'", 49)
    given = [*options.all("url"), *options.operands]
    if not given:
        _refuse(system, "(2) no URL specified")
    found = (
        given
        if "g" in options
        else list(islice((url for each in given for url in _expand(system, each)), URLS_MAX + 1))
    )
    system.work(sum(map(len, found)) // 1024)
    if len(found) > URLS_MAX or not found:
        system.not_simulated(f"a list of no URLs, or of more than {URLS_MAX}, in curl")
    return Settings(options, found, _data(system, options))


def _refuse(system: System, message: str) -> NoReturn:
    system.error(message)
    fail(system, HELP, 2)


def _expand(system: System, url: str) -> list[str]:
    """Expand `[1-10]` and `{a,b}`."""
    parts = GLOB.split(url, GLOBS_MAX) if len(url) < 4096 else [url]
    choices: list[list[str]] = [[parts[0]]]
    for first, last, listed, rest in zip(*[iter(parts[1:])] * 4, strict=True):
        numbers = range(int(first or 0), int(last or 0) + 1)[: URLS_MAX + 1]
        system.work(len(numbers) // 32)
        choices += [listed.split(",") if listed else [str(each).zfill(len(first)) for each in numbers], [rest]]
    return ["".join(each) for each in islice(product(*choices), URLS_MAX + 1)]


def _data(system: System, options: Options) -> str | None:
    pieces: list[str] = []
    size = 0
    for name, value in (each for each in options.given if each[0] in (*DATA, "T")):
        if name == "data-urlencode":
            key, equals, text = value.partition("=") if "=" in value else ("", "", value)
            pieces.append(f"{key}{equals * bool(key)}{quote_plus(text, encoding='latin-1')}")
        elif name == "T" or (name != "data-raw" and value.startswith("@")):
            if (content := read_input(system, value.removeprefix("@"))) is None:
                fail(system, f"Failed to open {value.removeprefix('@')}", 26)
            pieces.append(content.replace("\r", "").replace("\n", "") if name == "d" else content)
        else:
            pieces.append(value)
        if (size := size + len(pieces[-1])) > STRING_MAX:
            system.not_simulated(f"a request body of more than {STRING_MAX >> 20} MiB")
    return "&".join(pieces) if pieces else None
