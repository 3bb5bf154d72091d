"""sysctl: reads and writes /proc/sys, which is read-only unless the container is privileged."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import DIRECTORY, FILE
from core.linux.programs.files.walk import walk
from core.linux.programs.options import Options, fail, parse
from core.linux.programs.tool import Tool, program

ROOT, CONFIG, CONFIG_DIRECTORY = "/proc/sys", "/etc/sysctl.conf", "/etc/sysctl.d"
LONG = {"all": "a", "values": "n", "write": "w", "load": "p", "quiet": "q", "ignore": "e", "system": "system"}
ONLY_COMMON = "cluster-viz: the simulator has only the kernel parameters that sysctl -a lists"


@program
def main(tool: Tool, system: System) -> None:
    """Print or set kernel parameters, or load them from files."""
    options = parse(system, "anwqep", LONG)
    words = options.operands or [""] * ("a" in options)
    if "p" in options or "system" in options:
        words = [line for path in _files(system, options) for line in _lines(system, options, path)]
    elif not words:
        tool.usage("[-enq] { -a | -p [FILE]... | [-w] [KEY[=VALUE]]... }", "no variables specified")
    for word in tool.each(words):
        key, is_setting, value = (part.strip() for part in word.partition("="))
        path = f"{ROOT}/{key.replace('.', '/')}".rstrip("/")
        if not system.kind_of(path):
            _report_unknown(tool, system, options, key, is_setting=bool(is_setting))
        elif is_setting:
            _set(tool, system, options, key, path, value)
        else:
            _show(tool, system, options, path)


def _files(system: System, options: Options) -> list[str]:
    if "system" not in options:
        return options.operands or [CONFIG]
    names = system.listdir(CONFIG_DIRECTORY) if system.kind_of(CONFIG_DIRECTORY) == DIRECTORY else ()
    paths = [*(f"{CONFIG_DIRECTORY}/{name}" for name in names if name.endswith(".conf")), CONFIG]
    return [path for path in paths if system.kind_of(path) == FILE]


def _lines(system: System, options: Options, path: str) -> list[str]:
    if "system" in options and "q" not in options:
        system.print(f"* Applying {path} ...")
    try:
        lines = system.read_file(path).split("\n")
    except SystemCallError as error:
        fail(system, f'cannot open "{path}": {error}')
    system.work(len(lines) // 16)
    return [line for line in lines if "=" in line and not line.lstrip().startswith(("#", ";"))]


def _report_unknown(tool: Tool, system: System, options: Options, key: str, *, is_setting: bool) -> None:
    """A real kernel may have the parameter, so a script that tunes its node goes on."""
    if is_setting and system.has_capability("CAP_SYS_ADMIN"):
        system.print(f"{ONLY_COMMON}, and ignores {key}", 2)
    elif "e" not in options:
        path = f"{ROOT}/{key.replace('.', '/')}"
        tool.complain(f"error: '{key}' is an unknown key", f"cannot stat {path}: No such file or directory")
        system.print(ONLY_COMMON, 2)


def _set(tool: Tool, system: System, options: Options, key: str, path: str, value: str) -> None:
    try:
        before = system.read_file(path)
        system.write_file(path, f"{value}\n")
    except SystemCallError as error:
        tool.complain(f"error setting key '{key}': {error}", f'setting key "{key}": {error}')
        return
    system.write(f"{key} = {value}\n" * ("q" not in options))
    if system.spec.root is not None and before.split() != value.split():  # a container gets an Event instead
        system.print(f"cluster-viz: {key} has no effect on the simulated node's own processes or network", 2)


def _show(tool: Tool, system: System, options: Options, path: str) -> None:
    for entry in walk(tool, path):
        if entry.stat.kind == FILE:
            name = entry.path.removeprefix(f"{ROOT}/").replace("/", ".")
            system.write(f"{name} = " * ("n" not in options) + system.read_file(entry.path))
