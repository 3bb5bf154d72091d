"""A drill that requires a program of the server."""

import shutil

import pytest
from django.core.management import call_command

from core.models import Cluster
from core.teaching.drills.practice import listed, suggestion
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import DRILLS
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.progress import Progress


def requiring(program, tmp_path):
    folder = shutil.copytree(DRILLS / "37-service-unreachable", tmp_path / "custom")
    card = folder / "lab.yaml"
    card.write_text(f"requires: [{program}]\n{card.read_text()}")
    return read_lab(folder)


def test_a_drill_is_suggested_only_if_the_server_has_its_program(settings, tmp_path):
    drills = listed([requiring("helm", tmp_path)], Progress())
    settings.HELM = ""
    assert suggestion(drills) is None
    settings.HELM = "/nonexistent/helm"
    assert suggestion(drills) is drills[0]


def test_an_unknown_program_is_an_error(tmp_path):
    with pytest.raises(BadLab, match="unknown program 'terraform'; choose from: helm"):
        requiring("terraform", tmp_path)


@pytest.mark.django_db
def test_without_helm_the_task_says_what_to_install_and_does_not_start(client, settings):
    settings.HELM = ""
    assert "manage.py install_clients" in client.get("/drills/install-a-helm-chart/").text
    assert client.post("/drills/install-a-helm-chart/").status_code == 409
    assert not Cluster.objects.exists()


def test_drill_check_names_the_scripts_that_it_cannot_run(capsys):
    call_command("drill", "check", str(DRILLS / "151-install-a-helm-chart"), "--seed", "1")
    assert "not proven: the repair “set the values on the command line”" in capsys.readouterr().out
