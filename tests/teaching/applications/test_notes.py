"""Only the owner of an imported cluster gets the names of its files, and the messages that quote them."""

import pytest
from django.test import Client

from tests.support.teaching.applications import imported, sentences, workload
from tests.support.teaching.classroom.people import address_of
from tests.support.teaching.links import link_of, opened

pytestmark = pytest.mark.django_db(transaction=True)

FILES = {"api.yaml": workload("api", "acme/api:1", 80), "merger-plans.yaml": "a: 1"}


def test_a_viewer_cannot_read_the_notes(client, settings):
    with imported(FILES) as cluster:
        cluster.save()
        panel = "inspect/object/configmaps/kube-public/application"
        assert "merger-plans" in client.get(f"/clusters/{cluster.cluster.name}/{panel}").text
        settings.IS_SHARED = True
        viewer = Client()
        page = viewer.get(address_of(cluster.cluster), follow=True)
        shown = viewer.get(page.request["PATH_INFO"] + panel).text
        assert "not-simulated" in shown
        assert "merger-plans" not in shown


def test_a_link_has_no_notes():
    with imported(FILES) as cluster:
        link = link_of(cluster)
    assert "merger-plans" not in link.text
    with opened(link) as cluster:
        assert len(sentences(cluster, "stand-in")) == 1
