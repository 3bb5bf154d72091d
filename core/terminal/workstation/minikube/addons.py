"""`minikube addons` and `tunnel`. A cluster gets its add-ons when it is created, so these only check for them."""

import asyncio
from collections.abc import Sequence

from core.lib.kube.addons import CLOUD, INGRESS, METRICS_SERVER
from core.lib.language import marked, tr
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.line import Refused
from core.terminal.workstation.minikube.arguments import parse, table
from core.terminal.workstation.process import ClientProcess

ADDONS = ("default-storageclass", INGRESS, METRICS_SERVER, "storage-provisioner", "storage-provisioner-rancher")
USAGE = "Usage: minikube addons list | enable NAME | disable NAME"
UNKNOWN = marked("the add-on {name} is not simulated; choose from: {names}")
FIXED = marked("minikube cannot add or remove {name} here; you choose the add-ons when you create a cluster")
NO_TUNNEL = marked("the workstation already reaches load balancers and Ingresses. To end this command, press Ctrl-C.")


async def addons(process: ClientProcess, args: Sequence[str]) -> int:
    """List the add-ons, or succeed if one is already in the requested state."""
    states = {name: "disabled" if name in process.cluster.missing_addons else "enabled" for name in ADDONS}
    match parse("addons", args).names:
        case ("list",):
            rows = [(name, "minikube", state) for name, state in states.items()]
            await process.write(table(("ADDON NAME", "PROFILE", "STATUS"), rows).encode())
        case ("enable" | "disable" as action, name):
            if name not in states:
                raise Refused(tr(UNKNOWN, name=name, names=", ".join(ADDONS)))
            if states[name] != f"{action}d":
                raise Refused(tr(FIXED, name=name))
            await process.write(f"* The '{name}' addon is {states[name]}\n".encode())
        case _:
            raise Failed(USAGE)
    return 0


async def tunnel(process: ClientProcess, args: Sequence[str]) -> int:
    """Run until a signal arrives, as the real command does."""
    parse("tunnel", args)
    if CLOUD in process.cluster.missing_addons:
        raise Refused(tr(FIXED, name=CLOUD))
    await process.write_error(f"cluster-viz: {tr(NO_TUNNEL)}\n".encode())
    await asyncio.Event().wait()
    return 0
