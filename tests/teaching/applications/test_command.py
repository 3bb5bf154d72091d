"""`manage.py cluster import`, and the tutorial that uses it."""

import gzip
import io
import re
import shlex
import zipfile
from types import SimpleNamespace

import pytest
from django.core.management import CommandError, call_command

from core.models import Cluster
from core.simulator.engine.history import forks
from core.teaching.applications.cluster_files import is_cluster_file
from core.teaching.scripts.virtual_cluster import VirtualCluster
from tests.support.machine import ROOT
from tests.support.teaching.applications import QUIZ, imported, outcomes

pytestmark = pytest.mark.django_db(transaction=True)


def manage(*arguments):
    call_command(*arguments, stdout=(output := io.StringIO()))
    return output.getvalue()


def zipped(name, content):
    with zipfile.ZipFile(buffer := io.BytesIO(), "w") as archive:
        archive.writestr(name, content)
    return buffer.getvalue()


def test_the_tutorial_prints_what_it_shows(monkeypatch):
    monkeypatch.chdir(ROOT)
    output, results = "", []
    for language, block in re.findall(r"(?s)```(\w+)\n(.*?)```", (ROOT / "docs/first-application.md").read_text()):
        if language == "text":
            assert block in output
        elif block.startswith("./manage.py"):
            output = manage(*shlex.split(block)[1:])
        else:
            row = Cluster.objects.get(name="quiz")
            with VirtualCluster(row, row.clock_base) as cluster:
                assert cluster.shell(block).status == 0
                cluster.run(20)
                results.append(outcomes(cluster))
                Cluster.objects.update(clock_base=cluster.now(), paused=True)
    assert results == [{"error"}, {"success"}]


def test_each_form_of_a_cluster_file_opens_unchanged(monkeypatch):
    with imported({"db.yaml": QUIZ["db.yaml"]}) as cluster:
        cluster.shell("kubectl create secret generic mine --from-literal=password=kept")
        packed = forks.pack(cluster.cluster)
    forms = [packed, gzip.decompress(packed), zipped("a.cvz", packed), zipped("a", gzip.decompress(packed))]
    others = [b"", b'{"kind": "List"}', gzip.compress(b"a"), zipped("a.yaml", QUIZ["db.yaml"])]
    assert [is_cluster_file("a", each) for each in (*forms, *others)] == [True] * 4 + [False] * 4
    monkeypatch.setattr("sys.stdin", SimpleNamespace(buffer=io.BytesIO(forms[2])))
    assert "cluster copy imported" in manage("cluster", "import", "-", "--as", "copy")
    assert b"a2VwdA==" in gzip.decompress(forks.pack(Cluster.objects.get(name="copy")))


def test_bad_input_leaves_no_cluster(monkeypatch):
    monkeypatch.setattr(
        "sys.stdin", SimpleNamespace(buffer=io.BytesIO(b"apiVersion: v1\nkind: Pood\nmetadata: {name: a}"))
    )
    with pytest.raises(CommandError, match="<stdin>:2"):
        manage("cluster", "import", "-")
    assert not Cluster.objects.exists()


def test_a_cluster_keeps_no_path_of_the_machine(tmp_path):
    files = {
        "app/db.yaml": QUIZ["db.yaml"],
        "app/values.yaml": "a: 1",
        "app/prod/kustomization.yaml": "resources: [../../base]",
        "app/test/kustomization.yaml": "resources: [../../missing]",
        "base/kustomization.yaml": "resources: [api.yaml]",
        "base/api.yaml": QUIZ["api.yaml"].replace("name: db-login", "name: vault-token"),
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    output = manage(
        "cluster", "import", *(str(tmp_path / "app" / each) for each in ("db.yaml", "values.yaml", "prod", "test"))
    )
    assert "  values.yaml: " in output
    assert "base/api.yaml:" in output
    assert tmp_path.name not in output
    assert tmp_path.name.encode() not in gzip.decompress(forks.pack(Cluster.objects.get()))


def test_inputs_in_unrelated_folders_are_named_from_their_own_parents(tmp_path):
    files = {"home/alice/k8s/db.yaml": QUIZ["db.yaml"], "home/alice/k8s/a.yaml": "a: 1", "srv/acme/k8s/a.yaml": "a: 1"}
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    output = manage("cluster", "import", str(tmp_path / "home/alice/k8s"), str(tmp_path / "srv/acme/k8s"))
    assert "  k8s/a.yaml: " in output
    assert "  2/k8s/a.yaml: " in output
    assert b"alice" not in gzip.decompress(forks.pack(Cluster.objects.get()))
