"""A drill that requires a program of the server."""

import shutil

import pytest

from core.labs.drills.practice import progress_of, suggestion
from core.labs.loading.loader import read_lab
from core.labs.loading.registry import DRILLS
from core.labs.parsing.problems import BadLab


def requiring(program, tmp_path):
    folder = shutil.copytree(DRILLS / "37-service-unreachable", tmp_path / "custom")
    card = folder / "lab.yaml"
    card.write_text(f"requires: [{program}]\n{card.read_text()}")
    return read_lab(folder)


def test_a_drill_is_suggested_only_if_the_server_has_its_program(settings, tmp_path):
    drills = progress_of([requiring("helm", tmp_path)], [])
    settings.HELM = ""
    assert suggestion(drills) is None
    settings.HELM = "/nonexistent/helm"
    assert suggestion(drills) is drills[0]


def test_an_unknown_program_is_an_error(tmp_path):
    with pytest.raises(BadLab, match="unknown program 'terraform'; choose from: helm"):
        requiring("terraform", tmp_path)
