"""A lab that requires a program of the server."""

import pytest
from django.core.management import call_command

from core.models import Assignment, AssignmentWork, Cluster
from core.simulator.engine.creation.clusters import BadCluster
from core.teaching.exercise_format.loading.registry import CATALOGUE
from core.teaching.runs.activities import LabActivity

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("language", "advice"), [("en", "run “./manage.py install_clients”"), ("de", "„./manage.py install_clients“")]
)
def test_without_helm_the_lab_names_the_command_and_does_not_start(client, settings, language, advice):
    settings.HELM = ""
    headers = {"Accept-Language": language}
    assert advice in client.get("/labs/", headers=headers).text
    response = client.post("/labs/admin-helm/", headers=headers)
    assert response.status_code == 409
    assert advice in response.text
    assert not Cluster.objects.exists()


def test_a_class_gets_the_lab_only_if_the_server_has_helm(settings):
    settings.HELM = "/nonexistent/helm"
    assert "admin-helm" in [choice.name for choice in LabActivity().choices()]
    settings.HELM = ""
    assert "admin-helm" not in [choice.name for choice in LabActivity().choices()]
    with pytest.raises(BadCluster, match="install_clients"):
        LabActivity().start("admin-helm", AssignmentWork(classroom=Assignment()), 1, "student")


@pytest.mark.django_db(transaction=True)
def test_lab_check_says_that_it_cannot_play_a_solution_with_helm(capsys):
    call_command("lab", "check", str(CATALOGUE / "admin-helm"))
    assert "not played, because solution.txt needs a running server" in "".join(capsys.readouterr())
