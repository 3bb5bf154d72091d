"""Does a role's work by hand in a test's cluster, in virtual time."""

from dataclasses import replace

from core.analysis.by_hand import parse_action, perform, preview, work_of
from core.analysis.by_hand.model import Preview, Work
from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.actors import is_person
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import Obj, key_of, labels_of
from core.models import Revision
from core.terminal.kubectl.client import Client
from tests.support.analysis.manual_roles import do, web_world
from tests.support.wall_clock import stop_wall_clock
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World, played_once

USER = "ann"


@played_once
def _with_roles(*roles: str) -> World:
    world = web_world()
    for role in roles:
        do(world, f"take-over {ManualRole(role).target}", wait=1)
    return world


class Player:
    """The user `ann`, who has taken over roles in the cluster of `web_world`."""

    def __init__(self, *roles: ManualRole) -> None:
        self.world, self.roles = _with_roles(*map(str, roles)), roles
        self._wall_time = stop_wall_clock().time

    def view(self) -> ClusterView:
        """Also move the cluster's clock to the world's time, because the API server reads it."""
        cluster = self.world.cluster
        cluster.reread()
        cluster.anchor(self._wall_time, now=self.world.now)
        cluster.save(update_fields=["clock_base", "clock_anchor"])
        return moment_of(self.world)

    def client(self, **fields: object) -> Client:
        return replace(Client.of(self.world.cluster, USER).with_current_clock(), **fields)

    def work(self) -> Work:
        return work_of(self.view(), self.roles[0])

    def items(self) -> list[tuple[str, str, list[str]]]:
        """Return the title, the detail and the labels of each open item."""
        items = self.work().items
        return [(each.title, each.detail, [one.label for one in each.choices]) for each in items]

    def preview(self, text: str) -> Preview:
        return preview(self.view(), parse_action(text), self.client())

    def send(self, text: str, wait: float = 3) -> str:
        message = perform(self.view(), parse_action(text), self.client())
        self.world.run(wait)
        return message

    def finish_work(self) -> list[str]:
        """Send the first choice of the first item until there is none, and return the verbs."""
        verbs = []
        while items := self.work().items:
            assert len(verbs) < 20, items
            self.send(str(items[0].choices[0].action))
            verbs.append(str(items[0].choices[0].action.verb))
        return verbs

    def hand_back(self, *resources: str) -> list[str]:
        """Hand back the first role, and return the keys of these resources that it then writes."""
        before = self.last_revision()
        do(self.world, f"hand-back {self.roles[0].target}", wait=8)
        written = Revision.objects.filter(
            cluster=self.world.cluster,
            revision__gt=before,
            resource__in=resources,
        )
        return [row.key for row in written if not is_person(row.actor)]

    def last_revision(self) -> int:
        self.world.host.server.cache.catch_up()
        return self.world.host.server.cache.revision

    def pod(self, name: str) -> Obj:
        return self.world.get("pods", "default", name)

    def web_pods(self) -> list[str]:
        """Return the keys of the Pods of `web`."""
        pods = self.world.all("pods", "default")
        return [str(key_of(pod)) for pod in pods if labels_of(pod).get("app") == "web"]

    def web_replica_set(self) -> str:
        return str(key_of(self.world.all("replicasets.apps", "default")[0]))

    def scale(self, replicas: int) -> None:
        self.world.patch("deployments.apps", "default", "web", {"spec": {"replicas": replicas}})
        self.world.run(3)
