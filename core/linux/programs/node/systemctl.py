"""systemctl and service, for the node's two units: the kubelet and containerd."""

from collections.abc import Callable, Sequence
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.calls.descriptors import STDERR
from core.linux.programs.node.machine import stop_machine
from core.linux.programs.options import Options, fail, parse

Statuses = dict[str, dict[str, Any]]
"""By unit, the fields of `core.kubernetes.runtime.systemd.status.UnitStatus`."""

LONG = {"now": "now", "quiet": "q", "no-pager": "no-pager", "full": "l", "all": "a", "failed": "failed", "type": "t:"}
LONG |= {"lines": "n:", "state": "state:"}
NOT_RUNNING, NO_SUCH_UNIT, NOT_LOADED = 3, 4, 5  # exit statuses
ONLY_TWO = "a simulated node has only the units kubelet and containerd"


def main(system: System) -> int:
    """Run a verb. There is no pager, and no line is ever cut."""
    options = parse(system, "qlat:n:", LONG)
    verb, *names = options.operands or ["list-units"]
    return _run(system, options, verb, names)


def service(system: System) -> int:
    """Run `service UNIT VERB`."""
    if len(words := parse(system, "").operands) != 2:
        fail(system, "usage: service UNIT start|stop|restart|status")
    return _run(system, Options(), words[1], words[:1])


def _run(system: System, options: Options, verb: str, names: Sequence[str]) -> int:
    if verb in RELOADS:
        system.host_call("systemd/reload")
        return 0
    if verb in SHUTDOWNS:
        stop_machine(system, reboot=verb == "reboot")
    if verb not in SUBCOMMANDS:
        system.not_simulated(f"systemctl {verb}")
    statuses: Statuses = system.host_call("systemd/status")
    units = [name.removesuffix(".service") for name in names]
    if verb in LISTS:
        patterns = [name.strip("*") for name in units] or [""]
        shown = {unit: each for unit, each in statuses.items() if any(pattern in unit for pattern in patterns)}
        system.print(LISTS[verb](options, shown if options.get("t", "service") == "service" else {}))
        return 0
    if not units and verb != "status":
        system.print("Too few arguments.", STDERR)
        return 1
    results = []
    for unit in units or statuses:
        if unit not in statuses:
            results.append(_missing(system, verb, unit))
            continue
        if statuses[unit]["warning"] and verb in ("start", "stop", "restart", "status"):
            system.print(statuses[unit]["warning"], STDERR)
        results.append(VERBS[verb](system, options, verb, unit, statuses[unit]))
    return min(results) if verb.startswith("is-") else max(results)


def _missing(system: System, verb: str, unit: str) -> int:
    if verb.startswith("is-"):
        system.print("not-found" if verb == "is-enabled" else "inactive")
        return NO_SUCH_UNIT
    is_query = verb in ("status", "cat")
    message = f"Unit {unit}.service could not be found." if is_query else f"Unit {unit}.service not found."
    system.print(message if is_query else f"Failed to {verb} {unit}.service: {message}", STDERR)
    system.once(lambda: system.write_notice(ONLY_TWO), "notice")
    return NO_SUCH_UNIT if is_query else NOT_LOADED


def _control(system: System, options: Options, verb: str, unit: str, status: dict[str, Any]) -> int:
    message = system.host_call("systemd/control", verb=verb, unit=unit).rstrip("\n")
    has_failed = message.startswith(("Failed", "Job"))
    if has_failed or (message and "q" not in options):
        system.print(message, STDERR)
    if "now" in options and verb in ("enable", "disable") and not has_failed:
        return _control(system, options, "start" if verb == "enable" else "stop", unit, status)
    return int(has_failed)


def _status(system: System, options: Options, verb: str, unit: str, status: dict[str, Any]) -> int:
    text = status["text"]
    if "n" in options:
        if not options.get("n").isdecimal():
            fail(system, f"Failed to parse lines '{options.get('n')}'")
        lines = system.host_call("systemd/journal", units=[unit], since=0.0)
        last = lines[max(len(lines) - int(options.get("n")[:9]), 0) :]
        text = text.partition("\n\n")[0].rstrip("\n") + "\n" + "\n" * bool(last) + "".join(f"{x}\n" for _, x in last)
    system.write(text)
    return 0 if status["active"] == "active" else NOT_RUNNING


def _ask(system: System, options: Options, verb: str, unit: str, status: dict[str, Any]) -> int:
    word = _enablement(status) if verb == "is-enabled" else status["active"]
    if "q" not in options:
        system.print(word)
    return 0 if word == verb.removeprefix("is-") else NOT_RUNNING if verb == "is-active" else 1


def _cat(system: System, options: Options, verb: str, unit: str, status: dict[str, Any]) -> int:
    system.print(status["cat"].rstrip("\n") or f"No files found for {unit}.service.", 1 if status["cat"] else STDERR)
    return int(not status["cat"])


def _enablement(status: dict[str, Any]) -> str:
    return status["load"] if status["load"] in ("masked", "not-found") else ("disabled", "enabled")[status["enabled"]]


def _list_units(options: Options, statuses: Statuses) -> str:
    state, rows = "failed" if "failed" in options else options.get("state"), []
    for unit, each in sorted(statuses.items()):
        words = each["load"], each["active"], each["sub"]
        if state in words if state else "a" in options or each["active"] != "inactive":
            rows.append((f"{unit}.service", *words, each["description"]))
    lines = (
        "  {:19}{:10}{:11}{:13}{}".format(*row) for row in [("UNIT", "LOAD", "ACTIVE", "SUB", "DESCRIPTION"), *rows]
    )
    return "\n".join([*lines, "", f"{len(rows)} loaded units listed."])


def _list_files(options: Options, statuses: Statuses) -> str:
    rows = [(f"{unit}.service", _enablement(each), "enabled") for unit, each in sorted(statuses.items())]
    rows = [row for row in rows if row[1] != "not-found" and options.get("state", row[1]) == row[1]]
    lines = ("{:19}{:9}{}".format(*row) for row in [("UNIT FILE", "STATE", "PRESET"), *rows])
    return "\n".join([*lines, "", f"{len(rows)} unit files listed."])


VERBS: dict[str, Callable[[System, Options, str, str, dict[str, Any]], int]] = {
    **dict.fromkeys(("start", "stop", "restart", "enable", "disable"), _control),
    **dict.fromkeys(("is-active", "is-enabled", "is-failed"), _ask),
    "status": _status,
    "cat": _cat,
}
LISTS = {"list-units": _list_units, "list-unit-files": _list_files}
RELOADS = ("daemon-reload", "daemon-reexec")
SHUTDOWNS = ("reboot", "poweroff", "halt")
SUBCOMMANDS = (*VERBS, *LISTS, *RELOADS, *SHUTDOWNS)
