"""Says what the cluster does with a setting that beginners often take for another one. Pure.

A sentence describes only the setting that the student has chosen, and never names the one that a goal needs.
"""

import re
from collections.abc import Iterator
from typing import Any, NamedTuple

from core.lib.kube.objects import Obj
from core.lib.language import noted

DEFAULT = ""  # as `requested`: the API server fills in this value, so it is explained only if a goal rejects it


class Meaning(NamedTuple):
    """`setting` is searched in `Kind.path=value`. `requested` finds the setting in a step's goals and commands."""

    setting: str
    requested: str
    text: str


MEANINGS = (
    Meaning(
        r"\.dnsPolicy=Default$",
        r"\bDefault\b",
        noted("With the dnsPolicy Default, a Pod uses its node's resolver, which does not know the names of Services."),
    ),
    Meaning(
        r"\.livenessProbe\.",
        "livenessProbe",
        noted("A liveness probe only restarts a failing container. It does not decide when a Pod gets traffic."),
    ),
    Meaning(
        r"\.readinessProbe\.",
        "readinessProbe",
        noted("A readiness probe only decides whether a Pod is ready. It never restarts a container."),
    ),
    Meaning(
        r"\.startupProbe\.",
        "startupProbe",
        noted("A startup probe runs only until its first success, and the other probes wait for it."),
    ),
    Meaning(
        r"\.resources\.limits\.",
        "limits",
        noted("A limit caps what a running container can use. The scheduler reads only requests."),
    ),
    Meaning(
        r"\.template\.spec\.containers\.resources\.requests\.",
        "requests",
        noted("A request reserves room on a node. It does not cap what the container can use."),
    ),
    Meaning(
        r"\.volumes\.emptyDir\b",
        "emptyDir",
        noted("An emptyDir volume starts empty in each Pod, and is deleted with that Pod."),
    ),
    Meaning(
        r"\.volumes\.hostPath\.",
        "hostPath",
        noted("A hostPath volume is a directory of one node. A Pod on another node sees other files."),
    ),
    Meaning(r"\.volumeMounts\.subPath=", "subPath", noted("A file that is mounted with subPath gets no updates.")),
    Meaning(
        r"\.tolerations\.key=node\.kubernetes\.io/not-ready$",
        DEFAULT,
        noted("A node gets the taint not-ready when its kubelet reports a problem, not when its heartbeats stop."),
    ),
    Meaning(
        r"\.tolerations\.key=(?!node\.kubernetes\.io/)",
        "tolerations",
        noted("A toleration only allows a Pod on a tainted node. It does not send the Pod there."),
    ),
    Meaning(
        r"\.nodeSelector\.",
        "nodeSelector",
        noted("A nodeSelector only narrows the choice of nodes. It does not override a taint."),
    ),
    Meaning(
        r"\.preferredDuringScheduling",
        "preferredDuring",
        noted("A preferred rule only ranks the nodes, so the scheduler can still choose any of them."),
    ),
    Meaning(
        r"\.whenUnsatisfiable=ScheduleAnyway$",
        "ScheduleAnyway",
        noted("With ScheduleAnyway, the scheduler prefers an even spread, but does not enforce it."),
    ),
    Meaning(
        r"\.template\.spec\.nodeName=",
        "nodeName",
        noted("A nodeName bypasses the scheduler, and puts every Pod of the template on that node."),
    ),
    Meaning(
        r"\.initContainers\.restartPolicy=Always$",
        "restartPolicy",
        noted("An init container with the restartPolicy Always keeps running, and the Pod does not wait for its end."),
    ),
    Meaning(
        r"Job\..*\.spec\.restartPolicy=OnFailure$",
        "OnFailure|create (cronjob|cj)",
        noted("With OnFailure, the kubelet restarts the container in the same Pod, and the Job creates no new Pod."),
    ),
    Meaning(
        r"Job\..*\.parallelism=(?!1$)",
        "parallelism",
        noted("The field parallelism limits how many Pods run at once, not how many have to succeed."),
    ),
    Meaning(
        r"Job\..*\.completions=(?!1$)",
        "completions",
        noted("The field completions sets how many Pods have to succeed, not how many run at once or can fail."),
    ),
    Meaning(
        r"\.concurrencyPolicy=Replace$",
        "Replace",
        noted("With Replace, the CronJob deletes a Job that is still running when the next one is due."),
    ),
    Meaning(
        r"\.strategy\.type=Recreate$",
        "Recreate",
        noted("With Recreate, the Deployment deletes all old Pods before it creates a new one."),
    ),
    Meaning(
        r"^Service\.spec\.type=ClusterIP$",
        DEFAULT,
        noted("A ClusterIP Service can be reached only from inside the cluster."),
    ),
    Meaning(
        r"^Service\.spec\.type=NodePort$",
        "(?i)NodePort",
        noted("A NodePort Service opens a port on every node, but gets no external IP address."),
    ),
    Meaning(
        r"^Service\.spec\.clusterIP=None$",
        "None",
        noted("A headless Service has no cluster IP. Its name resolves to the addresses of its Pods."),
    ),
    Meaning(
        r"\.externalTrafficPolicy=Local$",
        "Local",
        noted("With Local, a node forwards external traffic only to its own Pods, and drops it if it has none."),
    ),
    Meaning(r"(\.pathType|\.path\.type)=Exact$", "Exact", noted("An Exact path matches no path below it.")),
    Meaning(
        r"[rR]eclaimPolicy=Delete$",
        DEFAULT,
        noted("With the reclaim policy Delete, a volume is deleted together with its claim."),
    ),
    Meaning(
        r"\.volumeBindingMode=Immediate$",
        DEFAULT,
        noted("With Immediate, a claim gets its volume before the scheduler has chosen a node for its Pod."),
    ),
    Meaning(
        r"^Namespace\..*pod-security\.kubernetes\.io/(warn|audit)=",
        "/(warn|audit)",
        noted("The modes warn and audit only report a violation. The API server still accepts the Pod."),
    ),
    Meaning(
        r"\.behavior\.scaleUp\.stabilizationWindowSeconds=(?!0$)",
        r"\.\??scaleUp",
        noted("The window in scaleUp only delays adding Pods."),
    ),
    Meaning(
        r"^Node\.spec\.unschedulable=true$",
        "cordon|drain|unschedulable",
        noted("A cordoned node keeps its Pods, but the scheduler places no new ones on it."),
    ),
    Meaning(
        r"^Node\.spec\.taints\.effect=PreferNoSchedule$",
        "PreferNoSchedule",
        noted("With PreferNoSchedule, the scheduler avoids the node, but can still use it."),
    ),
    Meaning(
        r"^Node\.spec\.taints\.effect=NoExecute$",
        "NoExecute",
        noted("A NoExecute taint also evicts the running Pods that do not tolerate it."),
    ),
)


def meaning_of_change(old: Obj | None, new: Obj, requested: str | None, reason: str) -> str:
    """Explain one new setting, or return "". Prefer one that the goal's `reason` quotes to one that is not `requested`.

    If `requested` is None, only a quoted one counts.
    """
    earlier = set(_settings(old, new["kind"]))
    added = [each for each in _settings(new, new["kind"]) if each not in earlier]
    found = [(meaning, each) for meaning in MEANINGS for each in added if re.search(meaning.setting, each)]
    quoted = (meaning.text for meaning, setting in found if _is_quoted(setting, reason))
    unrequested = (meaning.text for meaning, _ in found if not re.search(meaning.requested, requested or ""))
    return next(quoted, "") or ("" if requested is None else next(unrequested, ""))


def _is_quoted(setting: str, reason: str) -> bool:
    path, _, value = setting.partition("=")
    return not value[:1].isdigit() and f"“{value}”" in reason and path.rpartition(".")[2] in reason


def _settings(value: Any, path: str) -> Iterator[str]:
    """Yield each single value as `path=value`. A path has no list indexes."""
    if isinstance(value, dict) and value:
        for key in (each for each in value if each not in ("status", "managedFields", "annotations", "data")):
            yield from _settings(value[key], f"{path}.{key}")
    elif isinstance(value, list):
        for item in value:
            yield from _settings(item, path)
    else:
        yield f"{path}={str(value).lower() if isinstance(value, bool) else value}"
