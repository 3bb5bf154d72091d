"""Writes a demo script in a job, and plays and corrects it until no scene fails."""

import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from core.journal.events import AdmissionSwitched
from core.kubernetes.runtime.volume_mounts import NODE
from core.kubernetes.runtime.volumes import Content
from core.lib.kube.names import ALPHABET
from core.lib.kube.resources import CHATTER, REGISTRY
from core.lib.language import speaking, tr
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import FILE
from core.models import Cluster, SavedCheckpoint, UserCommand, VolumeContent
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, put, take
from core.simulator.jobs.protocol import JobFailed, send_result
from core.simulator.jobs.runner import copy_name
from core.teaching.labs.attribution import OF_CLIENTS
from core.teaching.labs.demo_saving.draft import Scene, join_assignments, script_text
from core.teaching.labs.demo_saving.names import inline_variables
from core.teaching.labs.demo_saving.placeholders import Placeholders
from core.teaching.labs.demo_saving.scenes import add_names_and_waits, steps_of
from core.teaching.labs.demos.playback import Playback
from core.teaching.labs.demos.script import Script, read_script
from core.teaching.labs.demos.virtual import SCENES_MAX, DemoFailed, VirtualDemo
from core.teaching.labs.drills.saving.capture import Capture, capture
from core.teaching.labs.parsing.fields import BYTES_MAX, BadLab
from core.teaching.labs.runner.comparison import STATUS
from core.teaching.labs.runner.virtual_cluster import VirtualCluster

START_SECONDS = 60  # in which the nodes of a cluster without disks start their containers
SIZE_MAX = BYTES_MAX * 3 // 4  # leaves room for names, waits and comments
AUTOMATIC_FILES = re.compile(r"^/(run|var/log|var/lib/(etcd|kubelet/pki))/|/\.\.|_history$")
TYPO = re.compile(
    r"command not found|unknown (command|(shorthand )?flag)|doesn't have a resource type|syntax error"
    r"|unexpected EOF|the path .* does not exist"
)
EXITED = re.compile(r"` exited with status (\d+):")
GENERATED = re.compile(rf"(-[{ALPHABET}]{{5,10}})+$")


def run_job(
    state: Checkpoint, saved: list[SavedCheckpoint], commands: list[UserCommand], language: str
) -> bytes | JobFailed:
    """Send the number of each scene that is played, and return the script or an error."""
    cluster = put(state, copy_name())
    for checkpoint in saved:  # they have the earlier disks of the nodes
        checkpoint.pk, checkpoint.cluster = None, cluster
        checkpoint.save()
    try:
        with speaking(language):
            return _script(cluster, commands).encode()
    except (BadLab, DemoFailed) as error:
        return JobFailed(str(error))


def _script(cluster: Cluster, commands: list[UserCommand]) -> str:
    steps = steps_of(cluster, commands)
    scenes = [step.scene for step in steps]
    _shorten(scenes, SCENES_MAX)
    past = rewound(cluster, steps[0].time)
    with VirtualCluster.restore(past.checkpoint) as then:
        then.run(START_SECONDS if past.disks is None else 0)
        start = capture(take(then.cluster, now=then.now()))
        custom = list(then.cluster.objects_now.exclude(resource__in=REGISTRY).values_list("key", flat=True))
    scenes[0].before[:0] = start.setup
    while len(script_text(start, scenes, []).encode()) > SIZE_MAX and len(_included(scenes)) > 1:
        _shorten(scenes, -1)
    hide = Placeholders(cluster, _parsed(start, scenes), commands).apply
    start.objects = hide(start.objects)
    for scene in scenes:
        scene.command, *scene.before = hide([scene.command, *scene.before])
    variables = add_names_and_waits(cluster, steps)  # only now, because a name can be part of a Secret value
    scenes = list(join_assignments(scenes))
    repeated = None
    while repeated is None:
        repeated = _play(start, scenes, variables)
    missing = hide([key.removeprefix("/registry/") for key in (*custom, *_changes(cluster, steps[0].time) - repeated)])
    return script_text(start, scenes, [tr("a change to {object} that no scene repeats", object=key) for key in missing])


def _shorten(scenes: list[Scene], end: int) -> None:
    for scene in _included(scenes)[end:]:
        scene.omission = tr("the demo would be too long")


def _included(scenes: list[Scene]) -> list[Scene]:
    if included := [scene for scene in scenes if not scene.omission]:
        return included
    raise DemoFailed(tr("since its last reset, this cluster has had no command or fault that a script can repeat"))


def _parsed(start: Capture, scenes: list[Scene]) -> Script:
    with TemporaryDirectory() as folder:
        path = Path(folder, "demo.txt")
        path.write_text(script_text(start, scenes, []), encoding="utf-8")
        return read_script(path, is_strict=True)


def _play(start: Capture, scenes: list[Scene], variables: dict[str, str]) -> Counter[str] | None:
    """Return the script's changes, or None if a scene had to be corrected."""
    included, has_failed = _included(scenes), False
    with VirtualDemo(_parsed(start, scenes)) as demo:
        began = demo.driver.now()
        try:
            for number, _ in enumerate(filter(None, demo.steps(ignores_errors=True))):
                send_result.get()(number + 1)
                if demo.playback.row.problem:
                    has_failed = True
                    _correct(included[number], scenes, demo.playback)
        except DemoFailed:  # it has reached a limit on waiting
            if not has_failed:  # otherwise, the corrected script may fit
                _shorten(scenes, demo.playback.row.act)
            return None
        if has_failed:
            return None
        inline_variables(scenes, variables, demo.playback.row.known)
        demo.driver.save()
        return _changes(demo.driver.cluster, began)


def _correct(scene: Scene, scenes: list[Scene], play: Playback) -> None:
    """Make the script expect the error, or remove the command that has failed."""
    failed = play.action.typed if play.action else ""
    if owner := next((each for each in scenes if failed in each.before), None):
        index = owner.before.index(failed)
        owner.before[index : index + 1] = owner.fallbacks.get(failed, ())
    elif TYPO.search(play.row.problem):
        scene.omission = tr("it has a typo, or needs a program or file that the script lacks")
    elif not scene.error and (status := EXITED.search(play.row.problem)):
        scene.error = STATUS.format(status[1]) + "\n"
    elif scene.error and not scene.was_retried:  # it may have failed only because an earlier scene did
        scene.error, scene.was_retried = "", True
    else:
        scene.omission = tr("it does not end, or its result varies")


def _changes(cluster: Cluster, since: float) -> Counter[str]:
    """Count the writes of clients by object, and each changed setting or file once."""
    rows = cluster.revisions.filter(OF_CLIENTS, time__gt=since, revision__isnull=False).exclude(actor="")
    keys = rows.exclude(resource__in=CHATTER).values_list("key", flat=True)
    return Counter(GENERATED.sub("-*", key) for key in keys) + Counter(sorted(set(_outside_api(cluster, since))))


def _outside_api(cluster: Cluster, since: float) -> Iterator[str]:
    """A file is known only by its path, because a Pod can get another node or disk in each run."""
    yield from (f"add-on/{name}" for name in cluster.without.split(",") if name)
    switches = cluster.journal.filter(kind=AdmissionSwitched.kind, time__gt=since)
    yield from (f"admission/{name}" for name in (*cluster.admission, *(each.data["plugin"] for each in switches)))
    for row in VolumeContent.objects.filter(cluster=cluster):
        for path, inode in Content.from_row(row.data).files.items():
            if inode.kind == FILE and inode.mtime > cluster.started and not AUTOMATIC_FILES.search(path):
                yield ("node:" if row.key.startswith(NODE) else "volume:") + to_text(path)
