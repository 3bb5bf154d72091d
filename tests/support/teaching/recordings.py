"""Plays a recorded script as each kind of exercise does, on a new cluster."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from core.teaching.authoring.solution_file import read_solution
from core.teaching.authoring.solutions.player import WORDS, Player, create_cluster
from core.teaching.demos.script import read_script
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.drills.script import read_scripts
from core.teaching.drills.setup import set_up
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.history_scripts.capture import Capture
from core.teaching.history_scripts.demo_text import script_text
from core.teaching.history_scripts.scenes import script_lines
from core.teaching.history_scripts.yaml_text import as_yaml
from core.teaching.scripts.virtual_cluster import START, VirtualCluster, expect

SEED = 5
LESSON = "---\nkind: act\ntitle: Do it\nwants:\n  - {say: Done., that: 'true'}\n---\nDo it.\n"


def write_lab(folder: Path, start: Capture, script: str) -> Path:
    card = {"title": "Recorded", "about": "A test.", "minutes": 5, "concepts": ["Pod"]}
    card |= {"members": start.members, "workers": start.workers, **start.options}
    (folder := folder / "recorded").mkdir(exist_ok=True)
    (folder / "lab.yaml").write_text("---\n".join(map(as_yaml, [card, *start.objects])))
    (folder / "lesson.md").write_text(LESSON)
    (folder / "solution.txt").write_text(script_lines(*start.setup) + script)
    return folder


@contextmanager
def played_in_lab(folder: Path, start: Capture, script: str) -> Iterator[tuple[VirtualCluster, str]]:
    """Yield the cluster after the script, and all output."""
    folder = write_lab(folder, start, script)
    lab, output = read_lab(folder), ""
    with closing(Player(lab, create_cluster(lab, seed=SEED))) as player:
        for exchange in read_solution(folder).commands:
            result = player.execute(exchange)
            expect("solution.txt", exchange, result, player.known, WORDS)
            output += result.output
        yield player.cluster, output


@contextmanager
def played_in_drill(folder: Path, start: Capture, script: str) -> Iterator[tuple[VirtualCluster, str]]:
    scripts = read_scripts(f"== setup\n{script_lines(*start.setup)}== repair: recorded\n{script}")
    beginning = read_lab(write_lab(folder, start, "")).beginning
    with set_up(beginning, scripts.setup, SEED, START).restore() as cluster:
        cluster.play(scripts.repairs[0])
        yield cluster, "\n".join(cluster.transcript)


@contextmanager
def played_in_demo(folder: Path, start: Capture, script: str) -> Iterator[tuple[VirtualCluster, str]]:
    scene = script_lines("speed 5", *start.setup, "settle") + script
    (path := folder / "recorded.txt").write_text(f"{script_text(start, [], [])}\n{scene}# Watch.\n")
    with VirtualDemo(read_script(path)) as demo:
        list(demo.steps())
        yield demo.driver, "".join(output for _, output, *_ in demo.playback.commands)
