"""Writes a demo script in a job, and plays and corrects it until no scene fails."""

import re
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

from core.lib.kube.names import ALPHABET
from core.lib.kube.resources import CHATTER, REGISTRY
from core.lib.language import speaking, tr
from core.models import Cluster, SavedCheckpoint, UserCommand
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, put, take
from core.simulator.jobs.protocol import JobFailed, send_result
from core.simulator.jobs.runner import copy_name
from core.teaching.labs.attribution import OF_CLIENTS
from core.teaching.labs.demos.export.masking import Masker
from core.teaching.labs.demos.playback import Playback
from core.teaching.labs.demos.saving.draft import Scene, script_text
from core.teaching.labs.demos.saving.placeholders import with_placeholders
from core.teaching.labs.demos.saving.scenes import steps_of
from core.teaching.labs.demos.script import Script, read_script
from core.teaching.labs.demos.virtual import SCENES_MAX, DemoFailed, VirtualDemo
from core.teaching.labs.drills.saving.capture import NOTICED, Capture, capture
from core.teaching.labs.parsing.fields import BadLab
from core.teaching.labs.runner.comparison import STATUS
from core.teaching.labs.runner.virtual_cluster import VirtualCluster

START_SECONDS = 60  # in which the nodes of a cluster without disks start their containers
MANAGED_BY_KUBEADM = ("kubectl patch configmap/cluster-info", "kill kube-proxy/")  # the CA, and a DaemonSet's Pods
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
    for scene in _included(scenes)[SCENES_MAX:]:
        scene.omission = tr("a demo can have at most {most} scenes", most=SCENES_MAX)
    past = rewound(cluster, steps[0].time)
    with VirtualCluster.restore(past.checkpoint) as then:
        then.run(START_SECONDS if past.disks is None else 0)
        start = capture(take(then.cluster, now=then.now()))
        custom = list(then.cluster.objects_now.exclude(resource__in=REGISTRY).values_list("key", flat=True))
    setup = [line for line in start.setup if not (cluster.is_kubeadm and line.startswith(MANAGED_BY_KUBEADM))]
    scenes[0].before[:0] = [] if setup == [NOTICED] else setup
    masker = Masker(cluster, _parsed(start, scenes), [[row.text, ""] for row in commands])
    start.objects = with_placeholders(start.objects, masker)
    for scene in scenes:
        scene.command, *scene.before = with_placeholders([scene.command, *scene.before], masker)
    writes = None
    while writes is None:
        writes = _play(start, scenes)
    missing = [key.removeprefix("/registry/") for key in (*custom, *_writes(cluster, steps[0].time) - writes)]
    return script_text(start, scenes, [tr("a change to {object} that no scene repeats", object=key) for key in missing])


def _included(scenes: list[Scene]) -> list[Scene]:
    if included := [scene for scene in scenes if not scene.omission]:
        return included
    raise DemoFailed(tr("since its last reset, this cluster has had no command or fault that a script can repeat"))


def _parsed(start: Capture, scenes: list[Scene]) -> Script:
    with TemporaryDirectory() as folder:
        path = Path(folder, "demo.txt")
        path.write_text(script_text(start, scenes, []), encoding="utf-8")
        return read_script(path, is_strict=True)


def _play(start: Capture, scenes: list[Scene]) -> Counter[str] | None:
    """Return the script's writes, or None if a scene had to be corrected."""
    included, has_failed = _included(scenes), False
    with VirtualDemo(_parsed(start, scenes)) as demo:
        began = demo.driver.now()
        for number, _ in enumerate(filter(None, demo.steps(ignores_errors=True))):
            send_result.get()(number + 1)
            if demo.playback.row.problem:
                has_failed = True
                _correct(included[number], scenes, demo.playback)
        return None if has_failed else _writes(demo.driver.cluster, began)


def _correct(scene: Scene, scenes: list[Scene], play: Playback) -> None:
    """Make the script expect the error, or remove the command that has failed."""
    failed = play.action.typed if play.action else ""
    if owner := next((each for each in scenes if failed in each.before), None):
        owner.before.remove(failed)
        owner.before += owner.fallbacks.get(failed, ())
    elif TYPO.search(play.row.problem):
        scene.omission = tr("it has a typo, or needs a program or file that the script lacks")
    elif not scene.error and (status := EXITED.search(play.row.problem)):
        scene.error = STATUS.format(status[1]) + "\n"
    elif scene.error and not scene.was_retried:  # it may have failed only because an earlier scene did
        scene.error, scene.was_retried = "", True
    else:
        scene.omission = tr("it does not end, or its result varies")


def _writes(cluster: Cluster, since: float) -> Counter[str]:
    """Count the writes of clients by object."""
    rows = cluster.revisions.filter(OF_CLIENTS, time__gt=since, revision__isnull=False).exclude(actor="")
    keys = rows.exclude(resource__in=CHATTER).values_list("key", flat=True)
    return Counter(GENERATED.sub("-*", key) for key in keys)
