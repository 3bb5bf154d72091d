"""The panel of a container."""

from collections.abc import Mapping
from itertools import groupby

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.terms import term
from core.kubernetes.runtime.cgroups import Limits
from core.kubernetes.runtime.oci import SECCOMP_DEFAULT
from core.kubernetes.runtime.syscalls import ABOUT
from core.lib.kube.objects import Obj
from core.lib.language import decimal, tr, translate_noted
from core.web.dashboard.inspect.container import facts, words
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.running import activity
from core.web.dashboard.inspect.widgets.bars import Bar, bar
from core.web.dashboard.inspect.widgets.json import highlighted

MIB = 1 << 20


def bars(limits: Limits, cpu: float, memory: int, node: Mapping[str, int]) -> list[Bar]:
    """Against its limits, or where it has none against what the node has."""
    return [
        bar("cpu", limits.cpu_limit or node["cpu"], asked=limits.cpu_request, used=cpu),
        bar("memory", limits.memory_limit or node["memory"], asked=limits.memory_request, used=memory),
    ]


def container(view: ClusterView, subject: str) -> Panel:
    """`subject`: NAMESPACE/POD/CONTAINER."""
    namespace, pod, name = (*subject.split("/", 2), "", "")[:3]
    found = facts.read(view, namespace, pod, name)
    inside, (cpu, memory) = found.inside, found.usage
    assert inside is not None
    return Panel(
        kick=tr("container"),
        title=tr("{container} in {pod}", container=name, pod=pod),
        tone="run",
        why=words.why(found),
        notes=(tr(words.SIMULATED),),
        figures=(
            (tr("state"), term(found.state)),
            (tr("attempt"), found.attempt),
            (tr("image"), found.image),
            (tr("command"), found.command),
        ),
        commands=(
            f"kubectl -n {namespace} logs {pod} -c {name}",
            f"crictl inspect {found.id[:12]}",
            f"cat {inside.cgroup}/memory.max",
        ),
        facts=found,
        rows={
            **activity(view, namespace, pod, name),
            "bars": bars(inside.asked, cpu, memory, view.capacity(found.node)),
            "mounts": [(one.path, one.name, words.lying(one)) for one in inside.mounts],
            "namespaces": [(one.kind, words.whose(one)) for one in found.namespaces],
            "layers": [
                (
                    one.digest.removeprefix("sha256:")[:12],
                    decimal(f"{one.size / MIB:.1f} Mi"),
                    words.fetched(one),
                    one.instruction,
                )
                for one in found.layers
            ],
            "profiles": security_profiles(inside.config),
            "config": highlighted(inside.config),
            "steps": [
                (who, translate_noted(ABOUT[who]), list(calls))
                for who, calls in groupby(inside.calls, key=lambda call: call.who)
            ],
        },
    )


def security_profiles(config: Obj) -> list[tuple[str, str]]:
    """Return the seccomp and AppArmor profiles of an OCI configuration. Seccomp has the name of its type in a Pod."""
    rules = config["linux"].get("seccomp")
    seccomp = "Unconfined" if rules is None else "RuntimeDefault" if rules == SECCOMP_DEFAULT else "Localhost"
    return [("seccomp", seccomp), ("AppArmor", config["process"].get("apparmorProfile", "unconfined"))]
