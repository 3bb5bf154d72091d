"""Tests one goal at one time, in a copy of the cluster."""

import shlex
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from core.lib.kube.objects import Obj, is_true
from core.lib.kube.requests import Request
from core.teaching.labs.cel_context import CelContext, mark
from core.teaching.labs.drills.access.comparison import access_difference
from core.teaching.labs.drills.access.snapshot import AccessState
from core.teaching.labs.drills.goals import OUTSIDE, Criteria, Goal
from core.teaching.labs.drills.home_files import checked_files
from core.teaching.labs.drills.mount_paths import NormalizedMountsContext
from core.teaching.labs.drills.random_values import RandomValues
from core.teaching.labs.drills.reasons import error_in, why_no_pod, why_not_rolled_out, wrong_response
from core.teaching.labs.drills.script import Script
from core.teaching.labs.expressions import Expression, NotYet
from core.teaching.labs.mismatch import Mismatch, excerpt, output_mismatch
from core.teaching.labs.observations import missing_object, observation
from core.teaching.labs.runner.virtual_cluster import ScriptFailed, VirtualCluster

CLIENT, CLIENT_NAMESPACE = "drill-client", "kube-system"
SEPARATOR = "-- end of response --"
GET = (
    'get() {{ if command -v curl >/dev/null; then curl -fsSk -m 5 "$1"; else wget -qO- -T 5 "$1"; fi; }}; '
    "for i in {times}; do get {url} || exit; echo {separator}; done"
)


class Finding(NamedTuple):
    """What an unmet condition found: a `noted` sentence for the learner, and the compared values for the author."""

    reason: str = ""
    mismatch: Mismatch | None = None


class GoalTester:
    """It replaces the workstation of `cluster` with one that has only the files that the goals name."""

    def __init__(
        self,
        cluster: VirtualCluster,
        criteria: Criteria,
        namespace: str,
        secret: str = "",
        *,
        access: AccessState | None = None,
    ) -> None:
        self.access = access
        self.cluster, self.criteria, self.namespace = cluster, criteria, namespace
        self.since = mark(cluster.look()) if any(goal.that for goal in criteria.conditions) else None
        self.values = RandomValues(f"{secret} {cluster.now()} {cluster.cluster.revision}")
        self.files = checked_files(cluster.home_files(), self.criteria)
        cluster.reset_workstation(self.files)

    def start_client(self) -> bool:
        """Create the Pod that sends requests, and return whether the API server accepted it."""
        self.cluster.send([Request("delete", "pods", CLIENT_NAMESPACE, CLIENT, body={"gracePeriodSeconds": 0})])
        return not self.cluster.send(
            [Request("create", "pods", CLIENT_NAMESPACE, body=self._client_pod(), is_component=False)]
        )

    def test(self, goal: Goal) -> tuple[bool, Finding]:
        """Return whether one condition of a goal holds, and otherwise what it found."""
        if goal.that:
            return self._ask(goal.that)
        if goal.access:
            assert self.access is not None, "a check always provides it"
            difference = access_difference(goal.access, self.access)
            return not difference, Finding(difference)
        self._isolate_goal()
        goal = self.values.fill_goal(goal)
        return self._play(goal, goal.script) if goal.script else self._run(goal)

    def _client_pod(self) -> Obj:
        """The Pod bypasses the scheduler, and so runs whatever the learner has done to taints."""
        nodes = sorted(self.cluster.all("nodes"), key=lambda node: not is_true(node, "Ready"))
        spec = {
            "containers": [{"name": "client", "image": "busybox:1.36", "command": ["sleep", "infinity"]}],
            "tolerations": [{"operator": "Exists"}],
            "nodeName": nodes[0]["metadata"]["name"] if nodes else "",
        }
        return {"metadata": {"name": CLIENT, "namespace": CLIENT_NAMESPACE}, "spec": spec}

    def _isolate_goal(self) -> None:
        """A goal of a task must not see what another has written. The goals of a drill can share files in /tmp."""
        if self.criteria.has_partial_credit:
            self.cluster.reset_workstation(self.files)

    def _play(self, goal: Goal, script: Script) -> tuple[bool, Finding]:
        try:
            self.cluster.play(script)
        except ScriptFailed as error:
            return False, self._reason(goal, error.output)
        return True, Finding()

    def _ask(self, expression: Expression) -> tuple[bool, Finding]:
        assert self.since is not None, "it is set if a goal has an expression"
        context_type = CelContext if self.criteria.changes is None else NormalizedMountsContext
        context = context_type(self.cluster.look(), self.since)
        with suppress(NotYet):
            if context.ask(expression) is True:
                return True, Finding()
        if (found := context.explain(expression)) is None:
            return False, Finding()
        is_task = self.criteria.has_partial_credit  # in a drill, the state of an object would give away the diagnosis
        return False, Finding(
            observation(found, self.cluster.all) if is_task else missing_object(found), found.mismatch
        )

    def _run(self, goal: Goal) -> tuple[bool, Finding]:
        output, status = self.cluster.shell(goal.run or self._request(goal))
        *responses, rest = output.split(SEPARATOR) if goal.request else (output, output)
        wrong = rest if status else next((each for each in responses if goal.shows not in each), None)
        if wrong is None:
            return True, Finding()
        if goal.request and not status:
            response, shows, url = map(self.values.hide, (wrong, goal.shows, goal.request))
            return False, Finding(wrong_response(url, excerpt(response)), output_mismatch(response, shows, url))
        return False, self._reason(goal, wrong)

    def _reason(self, goal: Goal, output: str) -> Finding:
        """In a drill, the state of a workload would give away the diagnosis."""
        objects = partial(self.cluster.all, namespace=self.namespace)
        commands, reason = f"{goal.sender} {goal.commands}", error_in(output)
        if self.criteria.has_partial_credit:
            reason = why_no_pod(output, commands, objects) or reason or why_not_rolled_out(commands, objects)
        return Finding(self.values.hide(reason or ""))

    def _request(self, goal: Goal) -> str:
        """Return the command that sends the requests of a goal."""
        times = " ".join(map(str, range(goal.times)))
        script = GET.format(times=times, url=shlex.quote(goal.request), separator=shlex.quote(SEPARATOR))
        if goal.sender == OUTSIDE:
            return script
        sender = goal.sender or f"{CLIENT} -n {CLIENT_NAMESPACE}"
        namespace = "" if " -n " in sender else f" -n {self.namespace}"
        return f"kubectl exec {sender}{namespace} -- sh -c {shlex.quote(script)}"
