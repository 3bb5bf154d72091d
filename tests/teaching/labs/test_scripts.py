"""Parsing and playing demo scripts. `demos/test_catalog.py` plays the built-in ones."""

from pathlib import Path
from typing import Any

import pytest

from core.lib.kube.pods import is_ready
from core.models import DemoRun
from core.teaching.demos.playback import Playback
from core.teaching.demos.script import read_script
from core.teaching.demos.script_registry import ORDER, SHIPPED, demo_scripts
from core.teaching.demos.virtual import DemoCluster
from core.teaching.parsing.fields import BadLab
from core.teaching.parsing.presentation import Presentation
from tests.support.machine import eventually
from tests.support.teaching.labs.playing import settle, shown


def test_five_ship_in_their_order() -> None:
    assert [script.name for script in demo_scripts()[:5]] == list(ORDER)


SHORT = """# A short one
# For a test.

> cluster --members 1 --workers 0

# First.

> kubectl create configmap one
# Second.

> within 2s objects.configmaps.exists(c, c.metadata.name == 'never')
# Third.

# Fourth.
"""


@pytest.fixture
def short(tmp_path: Path) -> Path:
    (tmp_path / "short.txt").write_text(SHORT)
    return tmp_path / "short.txt"


def names(hand: DemoCluster) -> list[str]:
    return [each["metadata"]["name"] for each in hand.look().objects.all("configmaps", "default")]


@pytest.mark.django_db(transaction=True)
def test_act_that_fails_says_why_and_is_left_by_the_next_key(short: Path) -> None:
    play, hand = shown(read_script(short))
    for scene in range(2):
        settle(play, hand)
        play.go_on(scene)
    play.go_on(2)  # waits: a second press of the key does not skip what the audience waits for
    assert (play.row.act, play.caption) == (2, "Second.")
    settle(play, hand)
    assert play.row.problem.startswith("this condition was not met within 2 s: objects.configmaps")
    play.go_on(2)
    assert (play.row.act, play.caption, play.row.problem) == (3, "Fourth.", "")


@pytest.mark.django_db(transaction=True)
def test_way_back_leads_to_the_cluster_as_it_was(short: Path) -> None:
    play, hand = shown(read_script(short))
    settle(play, hand)
    before = names(hand)
    play.go_on(0)
    assert names(hand) == sorted([*before, "one"])
    play.go_back(1)
    assert (play.caption, play.row.problem) == ("First.", "")
    assert names(hand) == before


PASSING = """# Passing states
# Each scene ends in another way.

> cluster --members 1 --workers 1 --pause-scenes yes

> speed 10
> run 5s
# It waited.

# Only a caption.

> kubectl run web --image=nginx:1.27
# It ends with a command.

> run 1s
> speed 2
# It asks for a running clock.

> speed 0
> kubectl create configmap one
# It paused the clock itself.
"""


@pytest.mark.django_db(transaction=True)
def test_scene_holds_until_the_presenter_moves_on(short: Path) -> None:
    short.write_text(PASSING)
    play, hand = shown(read_script(short))
    settle(play, hand)
    assert hand.speed == 0
    play.go_on(0)
    assert hand.speed == 0
    play.go_on(1)
    assert (play.caption, hand.speed) == ("Only a caption.", 10)
    settle(play, hand)
    assert (play.caption, hand.speed) == ("It ends with a command.", 0)
    assert is_ready(hand.look().find("pods", "default", "web"))
    play.go_on(2)
    settle(play, hand)
    assert hand.speed == 2
    play.go_on(3)
    assert hand.speed == 0
    for scene, speed in ((4, 2), (3, 0), (2, 0), (1, 0)):
        play.go_back(scene)
        assert (hand.speed, play.row.problem) == (speed, "")
    hand.pace(1)  # the presenter resumes the clock
    play.follow()
    assert hand.speed == 1


@pytest.mark.django_db(transaction=True)
def test_without_pauses_only_the_script_sets_the_speed(short: Path) -> None:
    short.write_text(PASSING.replace("--pause-scenes yes", "--pause-scenes no"))
    play, hand = shown(read_script(short))
    for scene in range(3):
        settle(play, hand)
        assert hand.speed == 10
        play.go_on(scene)
    play.go_back(3)
    assert hand.speed == 10


def test_shipped_demos_pause_their_scenes() -> None:
    assert [path.name for path in SHIPPED.glob("*.txt") if not read_script(path).pauses_scenes] == []


@pytest.mark.django_db(transaction=True)
def test_two_pages_run_a_command_once(short: Path) -> None:
    play, hand = shown(read_script(short))
    settle(play, hand)
    other = Playback(DemoRun.objects.get(), play.script, hand)
    play.go_on(0)
    other.go_on(0)  # it had not seen the first one's key
    assert play.row.act == other.row.act == 1
    assert len(play.outputs) == 1


def test_level_and_layout_last_and_highlights_do_not(short: Path) -> None:
    second = "> let a = 'worker-1'\n> highlight node/{a} etcd/\n> level overview\n> layout terminal\n# Second."
    short.write_text(SHORT.replace("# Second.", second).replace("# Fourth.", "> level objects\n# Fourth."))
    script = read_script(short)
    highlight = "node/worker-1", "etcd/"
    assert [script.presentation(scene, {"a": "worker-1"}) for scene in range(4)] == [
        Presentation("", "application"),
        Presentation("terminal", "overview", highlight, focus=highlight),
        Presentation("terminal", "overview"),
        Presentation("terminal", "objects"),
    ]


def test_parts_stay_open_until_the_next_level(short: Path) -> None:
    short.write_text(SHORT.replace("# Second.", "> parts etcd\n# 2").replace("# Fourth.", "> level objects\n# 4"))
    assert [read_script(short).presentation(scene, {}).parts for scene in range(4)] == [(), ("etcd",), ("etcd",), ()]


WRONG: dict[str, tuple[tuple[str, str], str]] = {
    "no title": (("# A short one\n# For a test.\n", ""), "short.txt:1: a demo script must start with a title"),
    "no cluster": (("> cluster --members 1 --workers 0\n", "# None.\n"), "short.txt:4: the second paragraph must"),
    "a cluster that cannot be": (("--members 1", "--members 99"), "short.txt:4: etcd must have 1 to 7 members"),
    "an invalid pause": (("--members 1", "--pause-scenes 1"), "short.txt:4: --pause-scenes must be yes or no"),
    "an unknown part": (("> kubectl", "> parts"), "short.txt:8: scene 2: unknown part 'create'"),
    "a wrong expression": (("objects.configmaps", "things"), "short.txt:11: scene 3: column"),
    "no time": (("within 2s", "within soon"), "short.txt:11: scene 3: 'soon' is not a duration"),
    "a name of nothing": (("# Fourth.", "# {leader} leads."), "short.txt:14: scene 4: 'leader' is not defined"),
    "an unknown level": (
        ("# First.", "> level all\n# First."),
        "short.txt:6: scene 1: unknown level 'all'; choose from",
    ),
    "an unknown layout": (("# First.", "> layout\n# First."), "short.txt:6: scene 1: unknown layout ''; choose from"),
    "no subject": (("# First.", "> highlight\n# First."), "short.txt:6: scene 1: `highlight` needs at least one"),
    "an unknown subject": (
        ("# First.", "> highlight etcd/ nod/a\n# First."),
        "short.txt:6: scene 1: 'nod/a' has the unknown",
    ),
    "an unknown name": (("# First.", "> highlight node/{a}\n# First."), "short.txt:7: scene 1: 'a' is not defined"),
    "nothing to read": (("# Second.\n", ""), "short.txt:8: scene 2: a scene must end with a caption"),
}


@pytest.mark.parametrize(("change", "says"), WRONG.values(), ids=WRONG)
def test_what_is_wrong_is_said_with_its_line(short: Path, change: tuple[str, str], says: str) -> None:
    short.write_text(SHORT.replace(*change))
    with pytest.raises(BadLab) as caught:
        read_script(short)
    assert str(caught.value).startswith(says)


@pytest.mark.django_db(transaction=True)
def test_showing_is_begun_from_the_home_page_and_survives_a_reload(client: Any) -> None:
    assert "Present a demo" in client.get("/").content.decode()
    address = client.post("/scripts/election/").headers["Location"]
    assert address == "/clusters/election/showing/?big=yes"
    assert client.post("/clusters/election/showing/do/jump", {"act": "1"}).status_code == 200
    eventually(lambda: DemoRun.objects.filter(request="", busy=False).exists(), 60)
    DemoRun.objects.update(line=len(demo_scripts()[0].acts[1].actions))
    page = client.get(address).content.decode()
    assert 'data-act="1"' in page
    assert "the leader sends a <strong>heartbeat</strong>" in page
    assert client.post("/clusters/election/showing/do/dance", {"act": "1"}).status_code == 404
    assert client.post("/scripts/nothing/").status_code == 404
