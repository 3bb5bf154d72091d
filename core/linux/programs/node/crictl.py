"""crictl: lists, inspects and stops what containerd runs on the node. It needs neither the kubelet nor the API server."""

import re
from collections.abc import Callable, Sequence
from functools import partial
from typing import NoReturn

from core.lib.kube.go.duration import parse_duration
from core.lib.kube.go.flags import FlagError, FlagSet, Syntax, UnknownFlag, declare
from core.linux.kernel.calls import System
from core.linux.kernel.calls.descriptors import STDERR
from core.linux.kernel.errors import HostCallError
from core.linux.kernel.filesystem import READ
from core.linux.programs.manual.typos import is_typo
from core.linux.programs.node import crictl_exec
from core.linux.programs.node import crictl_output as output
from core.linux.programs.node.crictl_output import Record
from core.linux.programs.options import Options
from core.linux.programs.patterns import PatternError, compile_pattern

SOCKET, CONFIG = "unix:///run/containerd/containerd.sock", "/etc/crictl.yaml"
NOT_FOUND = 'rpc error: code = NotFound desc = an error occurred when try to find {kind} "{id}": not found'
FOLLOW_SECONDS = 1.0
NUMBER_MAX = 10**9
LISTING = "quiet/q output/o=FORMAT no-trunc"
FILTERS = f"{LISTING} id=ID name=PATTERN state/s=STATE label=LABEL namespace=PATTERN latest/l last/n=INT"


def main(system: System) -> int:
    """Run a subcommand."""
    options = _parse(system, system.argv[1:], "runtime-endpoint/r=URL help/h", interspersed=False)
    name, *arguments = options.operands or ["help"]
    if name == "help" or "h" in options:
        system.print(f"Usage: crictl COMMAND [OPTIONS]\n\nThe simulator has these commands: {', '.join(SUBCOMMANDS)}")
        return 0
    if name not in SUBCOMMANDS:
        system.not_simulated(f"crictl {name}")
    try:
        version = system.host_call("cri/connect", endpoint=options.get("r") or _endpoint(system))
        if name == "version":
            system.print(
                f"Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v{version}\nRuntimeApiVersion:  v1"
            )
        else:
            COMMANDS[name](system, partial(_parse, system, arguments, interspersed=name != "exec"))
    except HostCallError as error:
        _fatal(system, str(error))
    return 0


Parse = Callable[[str], Options]


def _parse(system: System, arguments: Sequence[str], synopsis: str, *, interspersed: bool) -> Options:
    """Return the flags, each under its short name if it has one."""
    flags = FlagSet(Syntax.CLI, declare(synopsis))
    try:
        parsed = flags.parse(arguments, interspersed=interspersed)
    except UnknownFlag as error:
        if is_typo(error.word, flags.flags):
            _fatal(system, str(error))
        system.not_simulated(f"the option {error.word} of crictl")
    except FlagError as error:
        _fatal(system, str(error))
    return Options(
        [(flags.flags[name].short or name, value) for name, value in flags.in_effect(parsed)], parsed.operands
    )


def _ps(system: System, parse: Parse) -> None:
    options = parse(f"{FILTERS} all/a pod/p=ID image=IMAGE")
    state = options.get("s", "" if any(letter in options for letter in "aln") else "running")
    found = [
        each
        for each in system.host_call("cri/list")["containers"]
        if each["sandbox"].startswith(options.get("p"))
        and (options.get("image") in each["image"] or output.short(each["image_id"]) == options.get("image"))
    ]
    found = _selected(system, options, found, state)
    text = output.container_table(found, system.time(), is_full="no-trunc" in options)
    _list(system, options, found, text, {"containers": list(map(output.container_object, found))})


def _pods(system: System, parse: Parse) -> None:
    options = parse(FILTERS)
    found = _selected(system, options, system.host_call("cri/list")["pods"], options.get("s"))
    text = output.pod_table(found, system.time(), is_full="no-trunc" in options)
    _list(system, options, found, text, {"items": list(map(output.pod_object, found))})


def _images(system: System, parse: Parse) -> None:
    options = parse(LISTING)
    wanted = "".join([word for word in options.operands if word not in ("ls", "list")][:1])
    found = [each for each in system.host_call("cri/list")["images"] if wanted in each["name"]]
    found.sort(key=lambda each: each["name"])
    text = output.image_table(found, is_full="no-trunc" in options)
    _list(system, options, found, text, {"images": list(map(output.image_object, found))})


def _stats(system: System, parse: Parse) -> None:
    wanted = "".join(parse("").operands[:1])
    running = (each for each in system.host_call("cri/list")["containers"] if each["state"] == "running")
    system.write(output.stats_table(each for each in running if each["id"].startswith(wanted)))


def _inspect(system: System, parse: Parse) -> None:
    options = parse("output/o=FORMAT")
    for each in _named(system, options.operands, "container"):
        _show(system, options, output.container_status(each, system.host_call("cri/inspect", id=each["id"])))


def _inspect_pod(system: System, parse: Parse) -> None:
    options = parse("output/o=FORMAT")
    for each in _named(system, options.operands, "sandbox"):
        _show(system, options, output.pod_status(each))


def _logs(system: System, parse: Parse) -> None:
    options = parse("follow/f timestamps/t tail=INT since=TIME")
    (container,) = _named(system, options.operands[:1], "container")
    try:
        since = system.time() - parse_duration(options.get("since")) if "since" in options else 0.0
    except ValueError:
        _fatal(system, f'invalid value "{options.get("since")}" for flag -since')
    tail = _number(options, "tail", -1)
    wanted = {"tail": None if tail < 0 else tail, "since": since, "timestamps": "t" in options}
    for state in system.loop(cursor=None):
        text, cursor, has_exited = system.host_call("cri/log", id=container["id"], after=state["cursor"], **wanted)
        system.write(text)
        if has_exited or "f" not in options:
            return
        state["cursor"] = cursor
        system.sleep(FOLLOW_SECONDS)


def _stop(system: System, parse: Parse) -> None:
    options = parse("timeout/t=INT")
    for word, each in zip(options.operands, _named(system, options.operands, "container"), strict=True):
        system.host_call("cri/stop", id=each["id"], grace=_number(options, "t", 0))
        system.print(word)


def _remove(system: System, parse: Parse) -> None:
    options = parse("force/f all/a")
    found = _named(system, options.operands, "container", is_all="a" in options)
    kept = [each for each in found if each["state"] == "running" and "f" not in options]
    for index, each in enumerate(found):
        if each in kept:
            system.print(f'ERRO[0000] container "{each["id"]}" is running, please stop it first', STDERR)
        else:
            system.host_call("cri/remove", id=each["id"])
            system.print(each["id"] if "a" in options else options.operands[index])
    if kept:
        _fatal(system, "unable to remove container(s)")


def _stop_pod(system: System, parse: Parse) -> None:
    operands = parse("").operands
    for word, each in zip(operands, _named(system, operands, "sandbox"), strict=True):
        system.host_call("cri/stop-pod", id=each["id"], remove=False)
        system.print(f"Stopped sandbox {word}")


def _remove_pod(system: System, parse: Parse) -> None:
    options = parse("force/f all/a")
    for each in _named(system, options.operands, "sandbox", is_all="a" in options):
        if each["state"] == "ready" and "f" not in options:
            _fatal(system, f'pod sandbox "{each["id"]}" is running, please stop it first')
        system.host_call("cri/stop-pod", id=each["id"], remove=True)
        system.print(f"Removed sandbox {each['id']}")


def _pull(system: System, parse: Parse) -> None:
    if len(operands := parse("").operands) != 1:
        _fatal(system, "image name cannot be empty")
    system.print(f"Image is up to date for {system.host_call('cri/pull', image=operands[0])}")


def _remove_image(system: System, parse: Parse) -> None:
    options = parse("prune/q")
    names = options.operands
    if "q" in options:
        listed = system.host_call("cri/list")
        used = {each["image_id"] for each in listed["containers"]}
        names = list({each["id"]: None for each in listed["images"] if each["id"] not in used and not each["pinned"]})
    elif not names:
        _fatal(system, "image name cannot be empty")
    for name in names:
        system.write("".join(f"Deleted: {each}\n" for each in system.host_call("cri/remove-image", image=name)))


def _exec(system: System, parse: Parse) -> None:
    options = parse("interactive/i tty/t")
    (container,) = _named(system, options.operands[:1], "container")
    if not (argv := options.operands[1 + (options.operands[1:2] == ["--"]) :]):
        _fatal(system, "exec needs a container and a command")
    if status := crictl_exec.run(system, container["id"], argv, stdin="i" in options, tty="t" in options):
        _fatal(system, f"execing command in container: command terminated with exit code {status}")


def _endpoint(system: System) -> str:
    """Return the socket that the environment or the configuration file names."""
    text = system.read_file(CONFIG) if system.access(CONFIG, READ) else ""
    found = re.search(r"^runtime-endpoint: *[\"']?([^\s\"']+)", text, re.MULTILINE)
    return system.env.get("CONTAINER_RUNTIME_ENDPOINT") or (found[1] if found else SOCKET)


def _selected(system: System, options: Options, records: list[Record], state: str) -> list[Record]:
    """Apply the filters that containers and sandboxes share, and put the newest first."""
    labels = [label.partition("=")[::2] for label in options.all("label")]
    if any(not name.startswith("io.kubernetes.") for name, _ in labels):
        system.not_simulated("selecting by a Pod's own labels with crictl")
    try:
        patterns = {name: compile_pattern(system, options.get(name)) for name in ("name", "namespace")}
    except PatternError as error:
        _fatal(system, f"error parsing regexp: {error}")
    found = [
        each
        for each in sorted(records, key=lambda each: -each["created"])
        if each["id"].startswith(options.get("id"))
        and state.lower() in ("", each["state"])
        and all(pattern.search(each[name]) for name, pattern in patterns.items())
        and all(label in output.labels_of(each).items() for label in labels)
    ]
    return found[: 1 if "l" in options else _number(options, "n", 0) or None]


def _named(system: System, prefixes: Sequence[str], kind: str, *, is_all: bool = False) -> list[Record]:
    """Return the containers or sandboxes whose ids start with `prefixes`."""
    records: list[Record] = system.host_call("cri/list")["containers" if kind == "container" else "pods"]
    if is_all:
        return records
    if not prefixes or not all(prefixes):
        _fatal(system, "ID cannot be empty")
    matches = [[each for each in records if each["id"].startswith(prefix)] for prefix in prefixes]
    for prefix, found in zip(prefixes, matches, strict=True):
        if len(found) != 1:
            _fatal(system, f'multiple IDs found with "{prefix}"' if found else NOT_FOUND.format(kind=kind, id=prefix))
    return [found for (found,) in matches]


def _list(system: System, options: Options, records: list[Record], table: str, listing: Record) -> None:
    if options.get("o", "table") != "table":
        _show(system, options, listing)
    else:
        system.write("".join(f"{each['id']}\n" for each in records) if "q" in options else table)


def _show(system: System, options: Options, value: Record) -> None:
    if (form := options.get("o", "json")) not in ("json", "yaml"):
        system.not_simulated(f"the output format {form} of crictl")
    system.write(output.document(value, form))


def _number(options: Options, name: str, default: int) -> int:
    return min(int(options.get(name, str(default))), NUMBER_MAX)


def _fatal(system: System, message: str) -> NoReturn:
    system.print(f"FATA[0000] {message}", STDERR)
    system.exit(1)


COMMANDS: dict[str, Callable[[System, Parse], None]] = {
    "ps": _ps,
    "pods": _pods,
    **dict.fromkeys(("images", "image", "img"), _images),
    "stats": _stats,
    "inspect": _inspect,
    "inspectp": _inspect_pod,
    "logs": _logs,
    "exec": _exec,
    "stop": _stop,
    "rm": _remove,
    "stopp": _stop_pod,
    "rmp": _remove_pod,
    "pull": _pull,
    "rmi": _remove_image,
}
SUBCOMMANDS = (*COMMANDS, "version")
