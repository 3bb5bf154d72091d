"""Runs one probe of a container every period, and reports to the kubelet. Reference: kubelet `prober/worker.go`.

A success that took no time and changed nothing in the Pod would repeat until something changes, so the prober then becomes
lazy. Its report lists only the first of several successes in a row, and therefore does not change meanwhile.

The report, which `core.kubernetes.kubelet.prober` reads:

first     when the first check is due, in microseconds
success   the result, once a threshold was reached;  streak  equal checks in a row, negative for failures
history   [time, result] of the latest checks;  message  of the latest check that was not a success
code      the exit code of the latest failed check;  sockets  [address, port] of the Pod's TCP listeners at that time
reason    the fields of the `ServerReason` of that check, if its server gave one
"""

from collections.abc import Mapping
from functools import partial
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.clock import SECOND
from core.linux.kernel.interfaces import TCP
from core.linux.programs.kubelet.checks import FAILURE, SUCCESS, UNSUPPORTED, WARNING, Checked, check

HISTORY_MAX = 30


def main(system: System) -> None:
    """Probe until the container ends, a startup probe has a result, or a liveness probe has failed."""
    probe = system.state
    kind, period = probe["kind"], probe["period"] * SECOND
    for state in system.loop(due=probe["first"], lines={}):
        system.sleep_until(state["due"])
        if system.is_lazy():
            state["due"] += system.skip(period, state["lines"]) * period
            if state["lines"]:  # only for the lines that the server logs
                check(system, probe["way"], probe["action"], probe["source"], probe["timeout"])
            state["due"] += period
            continue
        began, activity, logged = system.time(), system.activity(), system.pod_log_lines()
        checked = check(system, probe["way"], probe["action"], probe["source"], probe["timeout"])
        before = system.once(lambda: dict(system.task.state.reports[kind]))
        report = with_result(before, probe, state["due"], checked)
        if checked.result == FAILURE:
            report |= {"code": checked.code, "sockets": system.once(lambda: _sockets(system))}
            report.pop("reason", None)
            is_command = probe["way"] == "exec"
            if reason := system.once(partial(_local_reason, system, began)) if is_command else checked.cause:
                report["reason"] = list(reason)
        has_turned = report["success"] is not before["success"] and (kind != "liveness" or not report["success"])
        if report != before:
            system.report(kind, report, wake=has_turned or checked.result != SUCCESS)
        if report["success"] is not None and (kind == "startup" or (kind == "liveness" and not report["success"])):
            return
        ended = system.time()
        is_settled = checked.result == UNSUPPORTED or (checked.result == SUCCESS and report["success"])
        if is_settled and ended == began and system.activity() == activity:
            added = {id: total - logged.get(id, 0) for id, total in system.pod_log_lines().items()}
            state["lines"] = {id: count for id, count in added.items() if count and probe["way"] != "exec"}
            system.set_lazy()
        state["due"] += max((round(ended * SECOND) - state["due"]) // period, 1) * period


def _local_reason(system: System, began: float) -> list[str] | None:
    """Return the reason that a command such as `curl localhost` has got since a check began."""
    time, reason = system.task.local_reason or (0, None)
    return reason if time >= round(began * SECOND) else None


def _sockets(system: System) -> list[list[str | int]]:
    listeners = (each for task in system.task.pod.tasks.values() for each in task.state.listeners)
    return [[each.address, each.port] for each in listeners if each.protocol == TCP]


def with_result(report: Mapping[str, Any], probe: Mapping[str, Any], at: int, checked: Checked) -> dict[str, Any]:
    """Return the report after one more check."""
    success, streak, history = report["success"], report["streak"], report["history"]
    if checked.result in (SUCCESS, WARNING):
        streak = min(max(streak, 0) + 1, probe["successes"])
        success = True if streak == probe["successes"] else success
    elif checked.result == FAILURE:
        streak = min(streak, 0) - 1
        success = False if -streak >= probe["failures"] else success
    if not (checked.result in (SUCCESS, UNSUPPORTED) and history and history[-1][1] == checked.result):
        history = [*history[1 - HISTORY_MAX :], [at, checked.result]]
    message = report["message"] if checked.result == SUCCESS else checked.message
    return {**report, "success": success, "streak": streak, "history": history, "message": message}
