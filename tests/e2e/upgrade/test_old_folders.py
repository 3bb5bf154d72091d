"""Files in the folders that released manuals named are found. `test_recipes.py` also tries them in a server."""

import runpy
import shutil
from importlib import import_module

import pytest

from core.management.commands.lab import folder_of
from core.moved import folders
from core.teaching.catalog import CATALOG
from core.teaching.labs.loading.registry import lab_named
from core.web.dashboard import gallery
from tests.support import data_files
from tools.docs import messages


@pytest.fixture
def old_core(tmp_path, monkeypatch):
    """A folder that replaces `core` in all earlier locations."""
    earlier = folders._earlier_folders
    monkeypatch.setattr(
        folders, "_earlier_folders", lambda path: [tmp_path / each.relative_to(folders.CORE) for each in earlier(path)]
    )
    return tmp_path


@pytest.mark.long
@pytest.mark.django_db
@pytest.mark.parametrize(
    ("original", "home", "page"),
    [
        ("labs/*-why-three", "labs/catalogue", "/labs/"),
        ("drills/*-service-unreachable", "labs/drills/catalogue", "/drills/"),
        ("game_days/*-losing-a-node", "labs/game_days/catalogue", "/drills/"),
    ],
)
def test_an_exercise_is_listed_and_found_by_its_name(old_core, client, original, home, page):
    (source,) = CATALOG.glob(original)
    folder = shutil.copytree(source, old_core / home / "999-my-copy")
    shutil.copytree(source, old_core / home / source.name)
    assert folder_of("my-copy") == folder
    assert folder_of(source.name) == source
    assert lab_named("my-copy").steps
    text = client.get(page).text
    assert "/my-copy/" in text
    assert "already exists" not in text


@pytest.fixture
def old_gallery_file(old_core, monkeypatch):
    path = old_core / "dashboard/gallery/starts/tiny.yaml"
    path.parent.mkdir(parents=True)
    path.write_text(
        "{title: Tiny, about: Small., members: 1, workers: 1, profile: classroom, tries: [], recording: {}}"
    )
    monkeypatch.setattr(gallery, "STARTS", ("tiny",))
    yield path
    gallery.start_named.cache_clear()


def test_the_recording_of_a_gallery_file_logs_a_warning(old_gallery_file, caplog):
    assert gallery.start_named("tiny").title == "Tiny"
    assert f"{old_gallery_file}: `recording` has no effect" in caplog.text


def test_the_text_of_a_gallery_file_stays_in_the_message_catalog(old_gallery_file, monkeypatch):
    sources = {pattern: read for pattern, read in messages.SOURCES.items() if "gallery" in pattern}
    monkeypatch.setattr(messages, "SOURCES", sources)
    assert messages.Message("Tiny") in messages.gathered()


@pytest.mark.parametrize(
    ("file", "module", "expression"),
    [
        ("fields/cases/my-own.yaml", "fields/table", "CASES"),
        ("compare/nodes/cases/my-own.yaml", "compare/nodes/case_files", "FILES"),
        ("compare/nodes/recorded/mine.yaml", "compare/nodes/recordings", "read('mine')"),
        ("compare/resilience/designs/my-own.yaml", "compare/resilience/recordings", "DESIGNS"),
        ("compare/sequences/recorded/my-own.txt", "compare/sequences/transcripts", "TRANSCRIPTS"),
        ("drills/solutions/cases/a.txt", "teaching/labs/drills/solutions/parsing", "[*read_solutions(Path('a'))]"),
        ("scenarios/raft/my-own.txt", "scenarios/files", "scenario_files('raft/*.txt')"),
    ],
)
def test_the_data_of_a_test_is_found(tmp_path, monkeypatch, file, module, expression):
    reader = import_module(f"tests.support.{module.replace('/', '.')}")
    earlier = {new: tmp_path / old for new, old in data_files.EARLIER_FOLDERS.items()}
    monkeypatch.setattr(data_files, "EARLIER_FOLDERS", earlier)
    (tmp_path / file).parent.mkdir(parents=True)
    (tmp_path / file).write_text("== correct: my-own\n")  # both a solution and a YAML mapping
    assert "my-own" in str(eval(expression, runpy.run_path(reader.__file__)))


def test_leftover_byte_code_is_no_package(old_core):
    (old_core / "controllers/gone/__pycache__").mkdir(parents=True)
    with pytest.raises(ModuleNotFoundError):
        import_module("core.controllers.gone")


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("world", "world"),
        ("builders", "builders"),
        ("dashboard.scene", "web.dashboard.scene"),
        ("journal.examples", "journal.examples"),
        ("nodes.shell", "linux.programs.node.shell"),
        ("scenarios.transcript", "scenarios.transcript"),
    ],
)
def test_a_test_helper_keeps_its_path(old, new):
    assert import_module(f"tests.{old}") is import_module(f"tests.support.{new}")
