"""Sends the `load` of a description. It looks the names up again from time to time, and the kernel does the rest."""

from collections.abc import Mapping
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.load_state import Call, Flow
from core.linux.programs.servers import calls, web
from core.linux.programs.servers.lifecycle import log

LOOKUP_EVERY, RETRY_AFTER = 30, 5  # seconds


def main(system: System) -> None:
    """Run until the container ends."""
    items = system.spec.application["load"]
    for state in system.loop(addresses=[]):
        found = [system.with_lookup(_call_of(system, item)) for item in items]
        if (addresses := [call.address for call in found]) != state["addresses"]:
            system.set_flows([_flow_of(*pair, system.process.started) for pair in zip(items, found, strict=True)])
        system.sleep(LOOKUP_EVERY if all(addresses) else RETRY_AFTER)
        state["addresses"] = addresses


def _call_of(system: System, item: Mapping[str, Any]) -> Call:
    target = calls.target_of(system, item, {})
    try:
        return calls.resolved(system, target)
    except web.FetchError as error:
        log(system, f"cannot send load to {target.url}: {error}")
        return target.call


def _flow_of(item: Mapping[str, Any], call: Call, since: int) -> Flow:
    users = item.get("users", 0) * item.get("share", 1)
    return Flow([call], since, item.get("rate", []), clients=users, pause=item.get("pause", 0.0))
