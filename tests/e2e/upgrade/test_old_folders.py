"""Files in the folders that released manuals named are found. `test_recipes.py` also tries them in a server."""

import shutil
from importlib import import_module

import pytest

from core.management.commands.lab import folder_of
from core.moved import folders
from core.teaching.catalog import CATALOG
from core.teaching.labs.loading.registry import lab_named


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
