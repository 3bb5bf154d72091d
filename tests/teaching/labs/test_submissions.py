"""A run as a file: graded anywhere as it was on the page, and believed in nothing that its history does not show."""

import gzip
import io
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from django.core.management import call_command
from django.core.management.base import CommandError
from django.test import Client

from core.models import Cluster
from core.simulator.engine.history.clusterfile import BadFile
from core.simulator.engine.history.forks import unpack
from core.teaching.runs.grading import Grade, grade
from core.teaching.runs.report import harmless
from core.teaching.runs.submissions import Origin
from tests.support.teaching.labs import words
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.submissions import changed

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(scope="module")
def made() -> dict[str, bytes]:
    return {}


@pytest.fixture
def file(made: dict[str, bytes]) -> bytes:
    """A run in which one member was killed, after the wrong guess; made once, for it takes a cluster."""
    if not made:
        desk = words.Desk(CATALOGUE / "02-why-three")
        for line in (
            "begin",
            "next",
            "answer lost",
            "next",
            "kill etcd-0",
            "run 3s",
            "hint",
            "kubectl create configmap one",
        ):
            words.execute(desk, line.split(), "")
        words.execute(desk, ["next"], "")
        made["file"] = words.handed_in(desk)
    return made["file"]


def graded(file: bytes) -> Grade:
    return grade(io.BytesIO(file))


def test_file_tells_how_the_run_went(file: bytes) -> None:
    told = graded(file)
    assert (told.lab, told.origin, told.notes) == ("why-three", Origin.SEALED, ())
    assert [(row.passed, row.right, row.tries, row.hints) for row in told.rows[:4]] == [
        (True, None, 0, 0),
        (True, False, 1, 0),
        (True, None, 0, 1),
        (False, None, 0, 0),
    ]


def test_nothing_is_left_of_a_cluster_that_was_graded(file: bytes) -> None:
    graded(file)
    assert Cluster.names() == []
    assert graded(file) == graded(file)


def test_run_that_was_changed_is_found_out(file: bytes) -> None:
    def pass_the_fourth(said: Any) -> None:
        steps = said["run"]["steps"]
        last = steps["How long was there no leader?"]
        last |= {"given": 77.0, "tries": 1, "passed": last["began"]["time"], "judged": last["began"]}

    told = graded(changed(file, pass_the_fourth))
    assert told.origin == Origin.CHANGED
    assert not told.rows[3].passed
    assert told.notes == (
        "“How long was there no leader?” is recorded as passed, but the cluster's history does not confirm it",
    )


def test_word_of_a_page_counts_as_long_as_its_file_is_whole(file: bytes, settings: Any) -> None:
    def forget(said: Any) -> None:
        said["run"]["steps"][FIRST]["judged"] = None

    assert not graded(changed(file, forget)).rows[0].passed
    settings.SECRET_KEY = "another machine's"
    told = graded(changed(file, forget))
    assert told.rows[0].passed
    assert told.notes == (
        "“How etcd replicates data” cannot be verified, because the file does not contain its history",
    )


def test_changed_history_breaks_the_seal(file: bytes) -> None:
    plain = gzip.decompress(file)
    assert graded(gzip.compress(plain.replace(b"kubernetes-admin", b"kubernetes-nobody"), 1)).origin == Origin.CHANGED


def test_nobody_vouches_for_what_other_machines_sealed(file: bytes, settings: Any) -> None:
    settings.SECRET_KEY = "another machine's"
    assert graded(file).origin == Origin.ELSEWHERE


def test_other_edition_of_the_lab_is_named(file: bytes) -> None:
    told = graded(changed(file, lambda said: said["run"].update(edition="older")))
    assert "the lab has changed since this submission" in told.notes[0]


FIRST = "Three copies of one truth"
GUESS = "One dies"
HOSTILE: dict[str, tuple[Callable[[Any], Any], str]] = {
    "no run": (lambda said: said.pop("run"), "an exported cluster, not a submission"),
    "a run that is none": (lambda said: said.update(run=[1]), "the lab run data must be an object"),
    "an empty run": (lambda said: said.update(run={}), "the record of the lab run is missing or invalid"),
    "no steps": (lambda said: said["run"].update(steps={}), "the record of the lab run is missing or invalid"),
    "strange steps": (
        lambda said: said["run"].update(steps={"x": 1}),
        "the record of the lab run is missing or invalid",
    ),
    "an unknown lab": (lambda said: said["run"].update(lab="../../etc"), "cannot find the lab"),
    "a step that is none": (lambda said: said["run"]["steps"].update({FIRST: 5}), "” is invalid"),
    "a field that nobody knows": (lambda said: said["run"]["steps"][FIRST].update(x=1), "” is invalid"),
    "an answer that is none": (lambda said: said["run"]["steps"][GUESS].update(given={"a": 1}), "” is invalid"),
    "a time that is none": (lambda said: said["run"]["steps"][GUESS].update(passed="now"), "” is invalid"),
    "a revision from nowhere": (
        lambda said: said["run"]["steps"][GUESS]["began"].update(revision=2**80),
        "” is invalid",
    ),
    "less than no tries": (lambda said: said["run"]["steps"][GUESS].update(tries=-5), "” is invalid"),
}


@pytest.mark.parametrize(("change", "says"), HOSTILE.values(), ids=HOSTILE)
def test_impossible_run_is_refused(file: bytes, change: Callable[[Any], Any], says: str) -> None:
    with pytest.raises(BadFile, match=says):
        graded(changed(file, change))


def test_step_after_one_that_is_missing_is_not_judged(file: bytes) -> None:
    told = graded(changed(file, lambda said: said["run"]["steps"].pop(GUESS)))
    assert not told.rows[1].passed


def test_bomb_and_other_files_are_refused(file: bytes) -> None:
    for hostile in (b"", b"GIF89a", file[:-500], gzip.compress(b"a" * 10_000_000)):
        with pytest.raises(BadFile):
            graded(hostile)


def test_file_opens_as_a_cluster_too(file: bytes) -> None:
    assert unpack(io.BytesIO(file), "again").members.count() == 3


def test_command_grades_and_compares(file: bytes, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    ada, ben, odd = (tmp_path / f"{name}.cvz" for name in ("ada", "ben", "odd"))
    ada.write_bytes(file)
    ben.write_bytes(changed(file, lambda said: said["run"].update(student="=Ben\x1b[2J")))
    odd.write_bytes(b"nothing")
    call_command("lab", "grade", str(ada), str(ben))
    told = capsys.readouterr().out
    assert "ada.cvz  –        why-three  3 of 10  0 of 1" in told
    assert "\x1b" not in told
    call_command("lab", "grade", "--csv", str(ben))
    assert (
        "ben.cvz,'=Ben[2J,why-three,What if the leader fails?,predict,True,True,False,1,0," in capsys.readouterr().out
    )
    call_command("lab", "compare", str(ada), str(ben))
    assert "passed, incorrect" in capsys.readouterr().out
    with pytest.raises(CommandError, match="1 of 2 could not be graded"):
        call_command("lab", "grade", str(ada), str(odd))
    assert "odd.cvz: this is not a cluster-viz cluster file" in capsys.readouterr().err


def test_desk_hands_in_a_file(client: Client) -> None:
    desk = client.post("/labs/why-three/").headers["Location"]
    answer = client.get(f"{desk}hand-in")
    assert answer.headers["Content-Disposition"] == 'attachment; filename="why-three.cvz"'
    assert graded(answer.content).rows[0].passed


def test_no_cell_begins_as_a_formula() -> None:
    assert [harmless(value) for value in ("=1+1", "-2", "", "a=1", -2, None)] == ["'=1+1", "'-2", "", "a=1", -2, None]
