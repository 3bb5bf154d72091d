"""Joins the solution player to a `World`, so that a test can mix the commands of a solution with those of scenarios."""

from core.models import Cluster
from core.teaching.authoring.solutions.player import WORDS, Player, create_cluster
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.runs.submissions import create_submission
from core.teaching.scripts.placeholders import named, seen_in
from core.teaching.scripts.scenario import Exchange
from core.terminal.kubectl.manifest.resources import row_of
from tests.support.scenarios import commands
from tests.support.web.dashboard.hand import kubectl
from tests.support.world import World


class PlayedWorld(World):
    def __init__(self, cluster):
        self.cluster, self.clock, self.host, self.driver = cluster.cluster, cluster.clock, cluster.host, cluster.driver


class Desk(commands.Stage):
    """A lab, and its player once it has begun."""

    def __init__(self, folder):
        super().__init__()
        self.lab = read_lab(folder)
        self.player = None

    def close(self):
        if self.player:
            self.player.close()

    @property
    def at(self):
        return self.player.session

    def look(self):
        return seen_in(self.player.cluster.look())


def execute(desk, words, given):
    if words[0] == "begin":
        return begin(desk, [], "")
    if words[0] in (*WORDS, "kubectl"):
        return desk.player.execute(Exchange(1, " ".join(words), given.splitlines(), [])).output
    return commands.execute(desk, named(words, desk.look), given)


def begin(desk, words, given):
    desk.player = Player(desk.lab, create_cluster(desk.lab, "test"))
    desk.world = PlayedWorld(desk.player.cluster)
    return desk.at.step.title


def typed(desk, words, given):
    """A kubectl command that is interrupted if it keeps waiting."""
    return kubectl(desk.on, " ".join(words))


def world_of(start: Beginning) -> World:
    """A cluster that has just begun, with what is in it."""
    world = World(members=start.members, workers=start.workers, profile=start.profile, layout=start.layout)
    world.run(1)
    for obj in start.objects:
        row = row_of(obj, start.objects)
        if row.namespaced:
            obj["metadata"].setdefault("namespace", "default")
        world.create(row.name, obj)
    return world


def handed_in(desk: Desk) -> bytes:
    """The run as a file; the cluster's clock stands where the script has come."""
    Cluster.objects.filter(pk=desk.on.cluster.pk).update(clock_base=desk.on.now, paused=True)
    return create_submission(desk.at)
