"""Saves that released versions wrote in a browser. `record_browser_save.py` describes their content."""

import lzma
import sqlite3
from contextlib import closing
from io import BytesIO
from zipfile import ZipFile

import pytest

from tests.support.play_tab import open_tab, snapshot
from tests.support.upgrade.clusters import FIXTURES

__all__ = ["open_tab", "snapshot"]

OBJECTS = "SELECT cluster_id, key, uid FROM core_clusterobject WHERE key NOT LIKE '%/events/%'"
RUNS = "SELECT lab, step, edition FROM core_labrun"
PASSED = b'<article data-standing="passed"'


@pytest.fixture(params=["209844bf", "7cd8a73a"])
def saved(request):
    return lzma.decompress((FIXTURES / f"{request.param}-save.zip.xz").read_bytes())


def rows_in(saved, query):
    with ZipFile(BytesIO(saved)) as archive, closing(sqlite3.connect(":memory:")) as database:
        database.deserialize(archive.read("content"))
        return set(database.execute(query))


def test_a_save_keeps_its_clusters_and_its_labs(open_tab, saved):
    tab = open_tab(saved)
    assert tab.error == ""
    check_clusters(tab, saved, new_save=open_tab().save())
    check_labs(tab)


def check_clusters(tab, saved, new_save):
    """The clusters keep their objects and files, and still run."""
    tab.type("link", "echo $(cat note; kubectl get configmap tea -o jsonpath={.data.flavor})", "kept-42 green")
    tab.type("link", "kubectl scale deployment tea --replicas=3; kubectl rollout status deployment tea", "rolled out")
    tab.type("link", "kubectl exec deploy/tea -- curl -s tea", "Welcome to nginx")

    saved_again = tab.save()
    assert len(rows_in(saved, OBJECTS)) > 300
    assert rows_in(saved, RUNS) == rows_in(saved_again, RUNS)
    assert rows_in(saved, OBJECTS) <= rows_in(saved_again, OBJECTS)
    assert rows_in(saved_again, "SELECT name FROM core_upgradestep") == set()
    migrations = "SELECT app, name FROM django_migrations"
    assert rows_in(new_save, migrations) <= rows_in(saved_again, migrations)


def check_labs(tab):
    """A completed lab counts, and a started lab continues."""
    completed = tab.get("/labs/").decode().partition('id="lab-basics-pods"')[2].partition("</li>")[0]
    assert "✓ Finished" in completed
    assert "Answers correct on the first try: 3 of 3." in completed

    page = tab.post("/link/exercise", name="basics-namespaces")
    assert page == "/clusters/basics-namespaces/lab/"
    assert b"Print one field" in tab.get(page)
    tab.type("basics-namespaces", "cat logs/crash.log", "FATAL cannot read order 318")
    tab.type("basics-namespaces", "kubectl get pods -n shop -o name", "pod/orders")
    assert PASSED not in tab.get(page)
    tab.post(f"{page}do/answer", answer="65")
    assert PASSED in tab.get(page)
