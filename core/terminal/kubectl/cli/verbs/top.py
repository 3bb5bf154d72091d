"""`kubectl top`: the current resource usage of nodes and Pods, as the simulated kubelets report it."""

from typing import NamedTuple

from core.lib.kube.consumption import METRICS
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.quantities import milli, whole
from core.lib.kube.resources import resource
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output
from core.terminal.kubectl.cli.tables import Printer
from core.terminal.kubectl.cli.verbs.discovery import group_versions
from core.terminal.kubectl.target import Target

NOT_YET = "error: metrics not available yet"
NO_API = "error: Metrics API not available"
BAD_ORDER = "error: --sort-by accepts only cpu or memory"
USAGE_HEADER = ["CPU(cores)", "MEMORY(bytes)"]
MEBI = 1 << 20


class Usage(NamedTuple):
    """CPU in millicores, and memory in bytes."""

    cpu: int
    memory: int

    @classmethod
    def of(cls, *amounts: Obj) -> Usage:
        """Return the sum of several lists of resources."""
        return cls(sum(milli(each["cpu"]) for each in amounts), sum(whole(each["memory"]) for each in amounts))

    @property
    def cells(self) -> list[str]:
        """The cells of USAGE_HEADER."""
        return [f"{self.cpu}m", f"{self.memory // MEBI}Mi"]


def top_nodes(call: Invocation) -> Output:
    """Print the usage of each node, and its share of what the node can allocate."""
    rows = [["NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"]]
    for metrics, usage in measure(call, "nodes"):
        name = key_of(metrics).name
        allocatable = Usage.of(call.get(Target(resource("nodes"), "", name))["status"]["allocatable"])
        cpu, memory = (f"{used * 100 // max(most, 1)}%" for used, most in zip(usage, allocatable, strict=True))
        rows.append([name, usage.cells[0], cpu, usage.cells[1], memory])
    if not rows[1:]:
        raise Failed(NOT_YET)
    yield print_rows(call, rows)


def top_pods(call: Invocation) -> Output:
    """Print the usage of each Pod, or with `--containers` of each container."""
    found, by_container = measure(call, "pods"), call.command.has("containers")
    if not found:
        if call.listed(resource("pods")):
            raise Failed(NOT_YET)
        yield call.nothing_found
        return
    rows = [["NAMESPACE", *["POD"] * by_container, "NAME", *USAGE_HEADER]]
    for metrics, usage in found:
        parts = [[each["name"], *Usage.of(each["usage"]).cells] for each in metrics["containers"]]
        rows += ([*key_of(metrics), *cells] for cells in (sorted(parts) if by_container else [usage.cells]))
    if call.command.has("sum"):
        total, blanks = Usage(*map(sum, zip(*(usage for _, usage in found), strict=True))), [""] * (len(rows[0]) - 2)
        rows += [[*blanks, "________", "________"], [*blanks, *total.cells]]
    yield print_rows(call, [row[bool(call.namespace) :] for row in rows])


def measure(call: Invocation, kind: str) -> list[tuple[Obj, Usage]]:
    """Return the metrics of the selected nodes or Pods with their totals, in the order of `--sort-by`."""
    row, order = resource(f"{kind}.{METRICS}"), call.command.value("sort-by")
    if order not in ("", *Usage._fields):
        raise Failed(BAD_ORDER)
    if (row.group, row.version) not in group_versions(call):
        raise Failed(NO_API)
    for name in call.command.names:
        call.get(Target(resource(kind), call.namespace_of(row), name))
    listed = [each for each in call.listed(row) if not call.command.names or key_of(each).name in call.command.names]
    found = [(each, Usage.of(*(part["usage"] for part in each.get("containers", [each])))) for each in listed]
    return sorted(found, key=lambda pair: (-getattr(pair[1], order) if order else 0, key_of(pair[0])))


def print_rows(call: Invocation, rows: list[list[str]]) -> str:
    """Return the table. kubectl top also pads the last column."""
    return Printer().lines([*row, ""] for row in rows[call.command.has("no-headers") :])
