"""The C library's resolver: looks a name up in /etc/hosts, and then asks the name servers of /etc/resolv.conf."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import NamedTuple

from core.lib.kube.failed_calls import ABSOLUTE, Cause
from core.lib.kube.remembering import remembered
from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import NO_INTERNET, UDP
from core.linux.kernel.spec import BUSYBOX
from core.linux.programs.dns_messages import (
    NOERROR,
    NXDOMAIN,
    PORT,
    Response,
    decode_response,
    embedded_address,
    encode_question,
    is_address,
    reverse_name,
)

HOSTS = "/etc/hosts"
STUB_SERVER = "127.0.0.53"  # of the workstation, which has no DNS traffic
FILE_MAX = 32 << 10  # bytes of /etc/hosts and /etc/resolv.conf that are read
NAME_MAX, SERVERS_MAX, SEARCHES_MAX = 253, 3, 32
OPTION_LIMITS = {"ndots": 15, "timeout": 30, "attempts": 5}


class Config(NamedTuple):
    """The content of /etc/resolv.conf."""

    servers: Sequence[str] = ("127.0.0.1",)
    searches: Sequence[str] = ()
    ndots: int = 1
    timeout: int = 5
    attempts: int = 2

    def names_tried(self, name: str) -> list[str]:
        """Return the full names to ask for, in order. A name with a final dot is not searched for."""
        if name.endswith("."):
            return [name[:-1]]
        searched = [f"{name}.{domain}" for domain in self.searches]
        return [name, *searched] if name.count(".") >= self.ndots else [*searched, name]


class Host(NamedTuple):
    """The canonical name of a host, its other names, and its addresses."""

    name: str
    aliases: Sequence[str]
    addresses: list[str]


def resolve(system: System, name: str) -> list[str]:
    """Return the IPv4 addresses of a host, or nothing if there is no such host. Raises ETIMEDOUT if no server responds."""
    host = find_host(system, name)
    return host.addresses if host else []


def find_host(system: System, name: str) -> Host | None:
    """Like `resolve`, with the host's names."""
    system.last_lookup = "", ""
    system.note_destination(name)
    if is_address(name):
        return Host(name, (), [name])
    if not is_name(name):
        return None
    wanted = name.lower().removesuffix(".")
    listed = [each for each in read_hosts(system) if wanted in (each.name, *each.aliases)]
    if listed:
        return listed[0]._replace(addresses=[each.addresses[0] for each in listed])
    if wanted == "localhost":
        return Host(wanted, (), ["127.0.0.1"])
    if public := system.public_address(wanted):
        return Host(wanted, (), [public])
    config = read_config(system)
    if STUB_SERVER in config.servers and (address := embedded_address(wanted)):
        return Host(wanted, (), [address])
    return _search(system, config, name)


def lookup_counter(system: System, name: str, names: Sequence[str]) -> Callable[[Sequence[Response]], None]:
    """Before you ask for `names`, get the function that takes the responses and reports a failed or a typed lookup."""
    recorded = len(system.process.results)
    system.note_destination(f"{names[0]}." if len(names) == 1 else name)

    def count(responses: Sequence[Response]) -> None:
        # Unlike `once`, this adds no result for each lookup to the stored process.
        is_replayed = len(system.process.results) == recorded
        cause, is_exec = _cause_of(responses), system.task.is_exec(system.process)
        if not is_replayed and (cause or is_exec):
            system.report_failure(cause, name.lower().removesuffix("."), ABSOLUTE if len(names) == 1 else "")

    return count


def _search(system: System, config: Config, name: str) -> Host | None:
    """Ask for a name in each search domain. A failure counts once, and only if no domain has the name."""
    names = config.names_tried(name)
    count = lookup_counter(system, name, names)
    try:
        responses = _ask_in_turn(system, config, [("A", each) for each in names])
    except SystemCallError:
        count(())
        raise
    count(responses)
    for response in responses:
        if addresses := response.data("A"):
            aliases = [record.name for record in response.answers if record.type == "CNAME"]
            return Host(response.answers[-1].name, aliases, addresses)
    explain_failure(system, responses)
    return None


def _cause_of(responses: Sequence[Response]) -> Cause:
    if not responses:
        return Cause.DNS_TIMEOUT
    if any(each.data("A") for each in responses):
        return Cause.NONE
    if any(response.needs_internet for response in responses):
        return Cause.NO_INTERNET
    return Cause.NO_SUCH_NAME if all(each.code in (NOERROR, NXDOMAIN) for each in responses) else Cause.DNS_ERROR


def find_name(system: System, address: str) -> Host | None:
    """Return the host that has an address. Raises as `resolve` does."""
    if listed := next((each for each in read_hosts(system) if address in each.addresses), None):
        return listed
    names = _ask_in_turn(system, read_config(system), [("PTR", reverse_name(address))])[0].data("PTR")
    return Host(names[0].removesuffix("."), (), [address]) if names else None


def ask(
    system: System, server: str, questions: Sequence[tuple[str, str]], timeout: float, protocol: str = UDP
) -> list[Response]:
    """Return a server's response to each question, a type and a name. Raises SystemCallError."""
    try:
        fd = system.connect(server, PORT, protocol=protocol, timeout=timeout)
    except SystemCallError as error:
        if error.errno in (Errno.ECONNREFUSED, Errno.ENETUNREACH) or protocol != UDP:
            raise
        system.sleep(timeout)
        raise SystemCallError(Errno.ETIMEDOUT) from None
    lines: list[str] = []
    with suppress(SystemCallError):
        system.write("".join(encode_question(*each) for each in questions), fd)
        lines = system.read(fd, 1 << 20, timeout=timeout).split("\n")
    system.close(fd)
    responses = [response for line in lines[: len(questions)] if (response := decode_response(line)) is not None]
    if len(responses) < len(questions):
        raise SystemCallError(Errno.ETIMEDOUT)
    return responses


def explain_failure(system: System, responses: Sequence[Response]) -> None:
    """Tell the user if a name was not found because the simulator has no internet."""
    if any(response.needs_internet for response in responses):
        system.once(lambda: system.write_notice(NO_INTERNET), "notice")


def is_name(text: str) -> bool:
    """Return whether a question can hold `text`."""
    return 0 < len(text) <= NAME_MAX and text.isascii() and text.isprintable() and " " not in text and ".." not in text


def read_config(system: System) -> Config:
    """Return the content of /etc/resolv.conf."""
    return _parse_config(_read_text(system, "/etc/resolv.conf"))


@remembered(64, longest=1024)
def _parse_config(text: str) -> Config:
    servers: list[str] = []
    searches: list[str] = []
    options: dict[str, int] = {}
    for keyword, *values in _words(text):
        if keyword == "nameserver":
            servers += filter(is_address, values[:1])
        elif keyword in ("search", "domain"):
            searches = [each.removesuffix(".") for each in values if is_name(each)]
        elif keyword == "options":
            for name, _, value in (each.partition(":") for each in values):
                if name in OPTION_LIMITS and value.isascii() and value.isdecimal():
                    options[name] = min(int(value[:6]), OPTION_LIMITS[name])
    return Config(tuple(servers[:SERVERS_MAX]) or Config().servers, tuple(searches[:SEARCHES_MAX]), **options)


def read_hosts(system: System) -> list[Host]:
    """Return the IPv4 entries of /etc/hosts."""
    entries = _parse_hosts(_read_text(system, HOSTS))
    return [Host(name, aliases, [address]) for address, name, *aliases in entries]


@remembered(256, longest=1024)
def _parse_hosts(text: str) -> tuple[tuple[str, ...], ...]:
    return tuple(tuple(words) for words in _words(text.lower()) if len(words) > 1 and is_address(words[0]))


def _read_text(system: System, path: str) -> str:
    def read() -> str:
        try:
            text = system.read_file(path)[:FILE_MAX]
        except SystemCallError:
            return ""
        is_filtered = path == HOSTS and system.kernel.ignores_added_hosts
        return _own_hosts(text, system.spec.hostname) if is_filtered else text

    content = system.once(read, "read configuration")
    system.work((content.count("\n") + 1) // 16)
    return content


def _words(text: str) -> list[list[str]]:
    lines = text.replace("\t", " ").split("\n")
    return [words for line in lines if (words := list(filter(None, line.partition("#")[0].split(" "))))]


def _own_hosts(text: str, hostname: str) -> str:
    """Remove the names of other machines from a hosts file."""
    own, lines = ("localhost", hostname.partition(".")[0]), []
    for address, *names in filter(None, map(str.split, text.split("\n"))):
        lines.append(" ".join([address, *(name for name in names if name.partition(".")[0] in own)]))
    return "\n".join(lines)


def _ask_in_turn(system: System, config: Config, questions: Sequence[tuple[str, str]]) -> list[Response]:
    """musl spends the timeout once in all; glibc spends it on each attempt and server."""
    servers = [*config.servers] * max(config.attempts, 1)
    timeout = max(config.timeout, 1) / (len(servers) if system.spec.family == BUSYBOX else 1)
    for server in servers:
        system.last_lookup = server, "".join(encode_question(*each) for each in questions)
        with suppress(SystemCallError):
            return ask(system, server, questions, timeout)
    raise SystemCallError(Errno.ETIMEDOUT)
