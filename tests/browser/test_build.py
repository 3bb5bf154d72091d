"""Checks a small build of play/, and runs its snapshot in Node.js."""

import json
import re
import sys
import tarfile
from hashlib import sha256
from io import BytesIO

import pytest

from core.teaching.exercise_format.loading.registry import CATALOGUE, DRILLS
from tests.support.machine import ROOT
from tests.support.site.play import inflate, play_folder, started
from tests.support.soak import in_soak
from tests.support.tools.table import system_path
from tools.site.folder import BuildError
from tools.site.play import proving, snapshot
from tools.site.play.files import read_files
from tools.site.play.lessons import Lesson, lesson_files, select_lessons
from tools.site.play.node import runtime_files
from tools.site.play.program import LIBRARIES, program_files
from tools.site.play.static_files import bundled_templates

__all__ = ["play_folder"]

PREPARE = "from core.browser import proofs, server; proofs.prepare()\n"
DRILL = "core/teaching/catalog/drills/37-service-unreachable"
LAB = "core/teaching/catalog/labs/basics-pods"


@pytest.fixture(scope="module")
def download(play_folder) -> bytes:
    plain = [content for name, content in read_files(play_folder, "**/*").items() if not name.endswith(".bin")]
    return b"".join([*plain, *(inflate(play_folder, kind) for kind in ("memory", "files", "deferred"))])


@pytest.fixture(scope="module")
def shared_python(play_folder):
    """One process for the tests that change neither its files nor its modules."""
    with started(play_folder) as python:
        yield python


@pytest.mark.system
def test_only_proven_lessons_are_offered(shared_python):
    exercises = {"basics-pods": "", "service-unreachable": "", "admin-helm": "it requires helm"}
    offered = shared_python.run("import pathlib; pathlib.Path('/app/offered.json').read_text()")
    assert json.loads(offered) == {"exercises": exercises, "demos": {"node": ""}}


@pytest.mark.system
@pytest.mark.parametrize(
    ("path", "pattern", "replacement", "reason"),
    [
        (f"{LAB}/solution.txt", r"(?s)> next.*", "", "has no solution"),
        in_soak(f"{DRILL}/scripts.txt", "== repair:", "== repair: idle\n> kubectl get pods\n\n== repair:", "must pass"),
    ],
    ids=["lab", "drill"],
)
def test_a_wrong_solution_fails_its_proof(play_folder, path, pattern, replacement, reason):
    text = re.sub(pattern, replacement, (ROOT / path).read_text(), count=1)
    with started(play_folder) as python:
        python.run(f"import pathlib; pathlib.Path('/app/{path}').write_text(argument)", text)
        assert reason in python.run(proving.PROVE, f"/app/{path.rpartition('/')[0]}")


@pytest.mark.system
def test_the_download_has_no_path_of_this_machine(play_folder, download):
    paths = [f"{ROOT}/tools/", f"{sys.prefix}/lib", f"{play_folder.parent}", "cluster-viz-site-", "/snapshots/"]
    assert [path for path in paths if path.encode() in download] == []


@pytest.mark.system
def test_the_download_has_only_the_chosen_solutions(download):
    paths = [*CATALOGUE.glob("basics-[pv]o*/solution.txt"), *DRILLS.glob("3[78]-*/scripts.txt")]
    found = [path.parent.name for path in paths if path.read_bytes() in download]
    assert (len(paths), found) == (4, ["basics-pods", "37-service-unreachable"])


@pytest.mark.system
def test_each_file_fits_a_static_host_and_each_library_has_its_license(play_folder):
    assert max(path.stat().st_size for path in play_folder.rglob("*")) <= 25 << 20
    text = (play_folder / "licenses.txt").read_text().lower()
    assert [name for name in [*LIBRARIES, "zstddec"] if f"\n{name.lower().replace('-', '_')}" not in text] == []


@pytest.mark.system
def test_visitors_share_no_key_or_random_state(play_folder):
    code = """import random, secrets
from django.conf import settings
from core.browser import server
server.serve("/app", None, print, print)
f"{random.random()} {secrets.token_hex()} {settings.SECRET_KEY}"
"""
    with started(play_folder) as first, started(play_folder) as second:
        assert len({*first.run(code).split(), *second.run(code).split()}) == 6


@pytest.mark.system
@pytest.mark.soak
def test_a_start_parses_no_lesson_again(play_folder):
    with started(play_folder) as python:
        python.run("from core.teaching.exercise_format.loading import registry; registry.read_lab = None")
        assert python.run(f"{PREPARE}server.request('/learn/')[0]['status']") == "200"


@pytest.mark.system
def test_no_page_shows_a_sample_of_the_warm_up(shared_python):
    expected = {"/labs/": "Run a container in a", "/drills/": "A Service is unreachable", "/manual/kits/": "kit.toml"}
    for path, text in expected.items():
        page = shared_python.run(f"{PREPARE}server.request(argument)[1].decode()", path)
        assert text in page
        assert "Loads the code" not in page


@pytest.mark.system
@pytest.mark.soak
def test_the_snapshot_does_not_depend_on_the_manual_the_lessons_or_the_cache(play_folder, tmp_path, monkeypatch):
    program = program_files() | {"docs/new.md": b"# New", "static/js/new.js": b""}
    monkeypatch.setattr(snapshot, "SNAPSHOTS", tmp_path)
    monkeypatch.setenv("PATH", system_path())
    memory, _ = snapshot.snapshot_files(runtime_files(), program | bundled_templates(program)[0])
    assert sha256(memory).hexdigest() == sha256(inflate(play_folder, "memory")).hexdigest()
    assert b"From Docker to Kubernetes" not in memory


def test_adjacent_module_tags_become_one():
    tags = [
        b"""<script type="module" src="{%% static 'js/%s.js' %%}"></script>""" % name for name in (b"a", b"b", b"c")
    ]
    templates, scripts = bundled_templates({"templates/a.html": b"%s\n  %s{%% if c %%}%s" % tuple(tags)})
    assert list(scripts.values()) == [["js/a.js", "js/b.js"], ["js/c.js"]]
    assert re.findall(r"static '(.+?)'", templates["templates/a.html"].decode()) == [name[7:] for name in scripts]


def test_the_bundle_has_the_modules_of_every_template():
    templates, _ = bundled_templates(read_files(ROOT, "templates/**/*.html"))
    tags = [tag for text in templates.values() for tag in re.findall(rb'<script[^>]*type="module"[^>]*>', text)]
    assert [tag for tag in tags if b"static 'bundle/" not in tag] == []


def test_the_summary_gives_each_reason_once():
    offered = {"exercises": {"a": "no openssl", "b": "", "c": "no helm", "d": "no openssl"}, "demos": {"node": ""}}
    assert proving.summary(offered).splitlines() == [
        "Offering 1 of 4 exercises (25%)",
        "  Left out: a, d",
        "    Reason: no openssl",
        "  Left out: c",
        "    Reason: no helm",
        "Offering 1 of 1 demos (100%)",
    ]


@pytest.mark.system
def test_the_docstrings_that_panels_show_are_kept(shared_python):
    code = """from core.kubernetes.apiserver.admission import switching
from core.web.dashboard.inspect.controller import facts
all([*map(facts.purpose, facts.LOOPS), switching.__doc__])
"""
    assert shared_python.run(code) == "True"


def test_earlier_versions_of_other_exercises_are_left_out():
    files = lesson_files(select_lessons(["why-three"], ["node"], None))
    with tarfile.open(fileobj=BytesIO(files["core/teaching/catalog/released.tar.xz"])) as archive:
        assert {name.split("/")[1] for name in archive.getnames()} == {"02-why-three"}


def test_an_own_folder_adds_only_its_exercises(tmp_path):
    (tmp_path / "mine").mkdir()
    for name in ("mine/lab.yaml", "mine/.env", "grades.csv"):
        (tmp_path / name).touch()
    (tmp_path / "mine/link.png").symlink_to(tmp_path / "grades.csv")
    added = select_lessons(["why-three"], ["node"], tmp_path)[2:]
    assert added == [Lesson("exercises", "mine", "labs/mine", {"labs/mine/lab.yaml": b""})]


def test_a_bad_choice_is_refused(tmp_path):
    with pytest.raises(BuildError, match=r"unknown exercise 'pods'; choose from: .*basics-pods"):
        select_lessons(["pods"], [], None)
    with pytest.raises(BuildError, match="contains no exercise"):
        select_lessons(["why-three"], [], tmp_path)
    (tmp_path / "why-three").mkdir()
    (tmp_path / "why-three/lab.yaml").touch()
    with pytest.raises(BuildError, match="already in use"):
        select_lessons(["why-three"], [], tmp_path)


def test_a_proof_runs_again_only_after_a_change_or_a_crash(tmp_path, monkeypatch):
    results = iter([BuildError("killed"), "wrong", "", "edited", "new code"])

    class Worker:
        heap = 0

        def run(self, *_):
            if isinstance(result := next(results), Exception):
                raise result
            return result

        def close(self):
            pass

    def reason(content, program, reuse=False):
        lesson = Lesson("exercises", "a", "labs/a", {"lab.yaml": content})
        return proving.prove_lessons([lesson], tmp_path, program, reuse=reuse)["exercises"]["a"]

    monkeypatch.setattr(proving, "PROOFS", tmp_path)
    monkeypatch.setattr(proving, "Pyodide", lambda folder: Worker())
    assert reason(b"1", "v1") == "the proof crashed: killed"
    assert reason(b"1", "v1") == reason(b"1", "v1") == "wrong"
    assert reason(b"1", "v2", reuse=True) == reason(b"1", "v3", reuse=True) == ""
    assert reason(b"2", "v3", reuse=True) == "edited"
    assert reason(b"1", "v3") == "new code"
