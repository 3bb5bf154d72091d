"""A kubelet's Pod worker without a cluster: the rules, the performer and the kernel of `tests.support.linux.kernel.node`."""

from types import SimpleNamespace

from core.kubernetes.kubelet.ipam import IPAllocator
from core.kubernetes.kubelet.pod.actions import Wait
from core.kubernetes.kubelet.pod.context import sync_context
from core.kubernetes.kubelet.pod.executor import Executor
from core.kubernetes.kubelet.pod.plan import has_work, plan
from core.kubernetes.kubelet.pod.rules.termination import termination_of
from core.kubernetes.kubelet.pod.status import pod_status
from tests.support.kubernetes.kubelet.pod.looks import pod
from tests.support.linux.kernel.node import START, Node, Running


class Worker:
    """Runs one Pod of `make_pod`. `events` has the seconds since the start, the reason and the message of each Event."""

    def __init__(self, programs=None, *, strict=True, **more):
        self.node, self.pod, self.events = Node(programs, strict=strict), pod(**more), []
        addresses = IPAllocator(self.node.disk, lambda: {"spec": {"podCIDR": "10.244.1.0/24"}})
        self.executor = Executor(self.node.runtime, addresses, SimpleNamespace(normal=self._tell, warning=self._tell))
        self.sync()

    def sync(self):
        while True:
            self.look = sync_context(self.pod, self.node.disk, self.node.now, lambda *_: None, tuple)
            actions = plan(self.look)
            if not has_work(actions):
                break
            for action in actions:
                self.executor.execute(self.look, action)
            self.node.run()
        self.status = pod_status(self.look, actions, None if actions else termination_of(self.look))
        self.executor.mark_reported(self.look)
        timers = (each.until for each in actions if isinstance(each, Wait) and each.needs_timer)
        self.due = min(filter(None, timers), default=None)

    def run(self, seconds):
        """Sync whenever a process has run or a wait is over."""
        node, until = self.node, self.node.now + seconds
        while (due := min(filter(None, (self.due, node.kernel.next_due())), default=until + 1)) <= until:
            node.now = max(node.now, due)
            node.run()
            self.sync()
        node.now = until
        self.sync()

    def delete(self, grace=30):
        self.pod["metadata"] |= {"deletionTimestamp": "2026-01-01T00:00:00Z", "deletionGracePeriodSeconds": grace}
        self.sync()

    def annotate(self, **settings):
        annotations = {f"cluster-viz.dev/{name.replace('_', '-')}": str(value) for name, value in settings.items()}
        self.pod["metadata"]["annotations"] = annotations
        self.sync()

    def running(self, name="c") -> Running:
        """The newest attempt of a container."""
        return Running(self.node, self.look.container(name).record.id)

    def container(self, name="c"):
        lists = (value for key, value in self.status.items() if key.endswith("ontainerStatuses"))
        return next(each for statuses in lists for each in statuses if each["name"] == name)

    def ended(self, name="c"):
        """When the newest attempt exited, and its code."""
        record = self.running(name).record
        return record.exits_at and (record.exits_at - START, record.code)

    def messages(self, reason):
        return [message for _, each, message in self.events if each == reason]

    def times(self, reason):
        return [at for at, each, _ in self.events if each == reason]

    def _tell(self, pod, reason, message, path=""):
        self.events.append((self.node.now - START, reason, message))
