"""The rules between directives that have no effect in the simulator: shared memory zones and proxy buffers. Pure."""

from collections.abc import Callable, Sequence

from core.linux.programs.servers.nginx.syntax import ConfigError, Directive
from core.linux.programs.servers.nginx.values import bytes_of

MODULES = ("proxy", "fastcgi", "scgi", "uwsgi")
ZONE_KEYS = {
    "limit_req_zone": "zone",
    "limit_conn_zone": "zone",
    **{f"{module}_cache_path": "keys_zone" for module in MODULES},
}
PAGE = "4k"
AT_LEAST_ONE_BUFFER = (
    '"{module}_{name}" must be equal to or greater than the maximum of the value of "{module}_buffer_size" '
    'and one of the "{module}_buffers"'
)


def check_zones(directives: Sequence[Directive]) -> None:
    """Raise ConfigError if a directive uses a zone that none defines."""
    defined = {_zone(each, ZONE_KEYS[each.name]) for each in directives if each.name in ZONE_KEYS}
    for each in directives:
        if each.name in ("limit_req", "limit_conn"):
            zone = _zone(each, "zone") if each.name == "limit_req" else each.args[0]
            if zone not in defined:
                raise ConfigError(f'zero size shared memory zone "{zone}"')
        elif f"{each.name}_path" in ZONE_KEYS and each.args[0] not in {*defined, "off"} and "$" not in each.args[0]:
            raise ConfigError(f'"{each.name}" zone "{each.args[0]}" is unknown', each)


def check_buffers(inherited: Callable[[str], list[Directive]]) -> None:
    """Raise ConfigError if the buffers of a server or a location do not fit together."""
    for module in MODULES:
        names = ("buffers", "buffer_size", "busy_buffers_size", "temp_file_write_size")
        given = {name: found[0] for name in names if (found := inherited(f"{module}_{name}"))}
        if given and (problem := _buffer_problem(module, {name: each.args for name, each in given.items()})):
            raise ConfigError(problem, next(iter(given.values())))


def _buffer_problem(module: str, given: dict[str, list[str]]) -> str:
    sizes = {
        name: bytes_of(args[-1]) or 0 for name, args in ({"buffers": [PAGE], "buffer_size": [PAGE]} | given).items()
    }
    count, largest = int(given.get("buffers", ["8"])[0]), max(sizes["buffers"], sizes["buffer_size"])
    if count < 2:
        return f'there must be at least 2 "{module}_buffers"'
    if sizes.get("busy_buffers_size", 2 * largest) > (count - 1) * sizes["buffers"]:
        return f'"{module}_busy_buffers_size" must be less than the size of all "{module}_buffers" minus one buffer'
    small = [name for name in ("busy_buffers_size", "temp_file_write_size") if sizes.get(name, largest) < largest]
    return AT_LEAST_ONE_BUFFER.format(module=module, name=small[0]) if small else ""


def _zone(directive: Directive, key: str) -> str:
    for word in directive.args:
        if word.startswith(f"{key}="):
            return word.partition("=")[2].partition(":")[0]
    raise ConfigError(f'"{directive.name}" must have "{key}" parameter', directive)
