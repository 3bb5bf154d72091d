"""Tests the `run` and `request` goals of labs and drills, in a copy of the cluster."""

import re
import shlex

from core.lib.kube.objects import Obj, is_true
from core.lib.kube.requests import Request
from core.teaching.exercise_format.clauses import OUTSIDE, CommandGoal
from core.teaching.goals.random_values import RandomValues
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.terminal.workstation.shell_result import ShellResult

CLIENT, CLIENT_NAMESPACE = "drill-client", "kube-system"
SEPARATOR = "-- end of response --"
GET = (
    'get() {{ if command -v curl >/dev/null; then curl -fsSk -m 5 "$1"; else wget -qO- -T 5 "$1"; fi; }}; '
    "for i in {times}; do get {url} || exit; echo {separator}; done"
)


def page_text(output: str) -> str:
    """Remove the tags, the title and the styles from output that has an HTML page."""
    return re.sub(r"(?i)<(title|style)>[^<]*|<[^<>]*>", " ", output) if "<html" in output.lower() else output


class CommandTester:
    """`namespace` is the default for the sender of a request, and `secret` seeds the random values."""

    def __init__(self, cluster: VirtualCluster, namespace: str, secret: str) -> None:
        self.cluster, self.namespace = cluster, namespace
        self.values = RandomValues(f"{secret} {cluster.now()} {cluster.cluster.revision}")

    def start_client(self) -> bool:
        """Create the Pod that sends requests, and return whether the API server accepted it."""
        self.cluster.send([Request("delete", "pods", CLIENT_NAMESPACE, CLIENT, body={"gracePeriodSeconds": 0})])
        return not self.cluster.send(
            [Request("create", "pods", CLIENT_NAMESPACE, body=self._client_pod(), is_component=False)]
        )

    def wrong_result(self, goal: CommandGoal) -> ShellResult | None:
        """Return the output or the response that does not meet the goal, or None if the goal is met."""
        output, status = self.cluster.shell(self.values.fill(goal.run or self._request(goal)))
        *responses, rest = output.split(SEPARATOR) if goal.request else (output, output)
        wrong = rest if status else next((each for each in responses if self.values.fill(goal.shows) not in each), None)
        return None if wrong is None else ShellResult(wrong, status)

    def _client_pod(self) -> Obj:
        """The Pod bypasses the scheduler, and so runs whatever the learner has done to taints."""
        nodes = sorted(self.cluster.all("nodes"), key=lambda node: not is_true(node, "Ready"))
        spec = {
            "containers": [{"name": "client", "image": "busybox:1.36", "command": ["sleep", "infinity"]}],
            "tolerations": [{"operator": "Exists"}],
            "nodeName": nodes[0]["metadata"]["name"] if nodes else "",
        }
        return {"metadata": {"name": CLIENT, "namespace": CLIENT_NAMESPACE}, "spec": spec}

    def _request(self, goal: CommandGoal) -> str:
        """Return the command that sends the requests of a goal."""
        times = " ".join(map(str, range(goal.times)))
        script = GET.format(times=times, url=shlex.quote(goal.request), separator=shlex.quote(SEPARATOR))
        if goal.sender == OUTSIDE:
            return script
        sender = goal.sender or f"{CLIENT} -n {CLIENT_NAMESPACE}"
        namespace = "" if " -n " in sender else f" -n {self.namespace}"
        return f"kubectl exec {sender}{namespace} -- sh -c {shlex.quote(script)}"
