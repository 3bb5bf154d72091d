"""Proves every exercise and demo under Pyodide."""

import json

import pytest

from core.teaching.demos.script_registry import script_files
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import EMPTY_EDITION, folders
from tests.support.site.play import build_play

pytestmark = [pytest.mark.system, pytest.mark.soak, pytest.mark.timeout(3 * 3600)]


def test_nine_in_ten_exercises_and_demos_are_offered(tmp_path):
    offered = json.loads((build_play(tmp_path) / "offered.json").read_bytes())
    assert offered["exercises"].keys() == set(map(lab_name, folders(edition=EMPTY_EDITION)))
    assert offered["demos"].keys() == script_files().keys()
    for reasons in offered.values():
        refused = {name: reason for name, reason in reasons.items() if reason}
        assert len(refused) <= len(reasons) / 10, refused
        assert not [reason for reason in refused.values() if reason.startswith("the proof crashed")]
