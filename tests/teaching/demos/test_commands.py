"""Exporting, checking and translating a teacher's script, on the command line and on the Demos page."""

import os
import subprocess
import sys

import polib
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command

from core.models import Cluster
from core.teaching.demos.script_registry import demo_scripts

SCRIPT = (
    "# My title\n# About.\n\n> cluster --members 1 --workers 0\n\n# First.\n\n> kubectl get namespaces\n# Second.\n"
)
BROKEN = SCRIPT.replace("namespaces", "pod none")


@pytest.fixture
def script(tmp_path):
    (tmp_path / "own.txt").write_text(SCRIPT)
    return tmp_path / "own.txt"


@pytest.mark.soak
def test_translated_export_needs_no_instance(script, tmp_path, settings):
    (tmp_path / "other.txt").write_text(SCRIPT.replace("My title", "Other title"))
    call_command("lab", "messages", script, "de")
    catalog = polib.pofile(tmp_path / "de.po")
    assert catalog.find("Other title")
    catalog.find("My title").msgstr = "Mein Titel"
    catalog.save()
    command = [sys.executable, settings.BASE_DIR / "manage.py", "demo", "export", "own.txt", "a.html", "--language=de"]
    environment = os.environ | {"CLUSTER_VIZ_DATA": str(tmp_path / "data")}
    result = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert result.stderr.splitlines() == ["own.txt: scene 1 is done", "own.txt: scene 2 is done"]
    assert "Mein Titel" in (tmp_path / "a.html").read_text()
    assert not (tmp_path / "data").exists()


def test_failed_export_changes_no_file(script, tmp_path):
    call_command("demo", "export", script, tmp_path / "a.html")
    earlier = (tmp_path / "a.html").read_text()
    script.write_text(BROKEN)
    (tmp_path / "link.html").symlink_to(script)
    errors = {"a.html": "own.txt:8: scene 2: ", "own.txt": "itself", "link.html": "itself", "no/a.html": "folder"}
    for out, message in errors.items():
        with pytest.raises(CommandError, match=message):
            call_command("demo", "export", script, tmp_path / out)
    with pytest.raises(CommandError, match="neither a file nor a demo"):
        call_command("demo", "export", "none", tmp_path / "a.html")
    assert ((tmp_path / "a.html").read_text(), script.read_text()) == (earlier, BROKEN)


def test_export_prints_its_warnings(script, tmp_path, capsys):
    script.write_text(SCRIPT.replace("# First", "> layout editor\n# First"))
    call_command("demo", "export", script, tmp_path / "a.html")
    assert "own.txt: warning: Scene 1: an export ignores `layout`." in capsys.readouterr().err


def test_check_plays_a_script(script, capsys):
    call_command("lab", "check", script)
    script.write_text(BROKEN)
    with pytest.raises(CommandError):
        call_command("lab", "check", script)
    assert capsys.readouterr().out.startswith("own.txt: OK, 2 scenes\nown.txt:8: scene 2: ")


@pytest.mark.django_db
def test_page_exports_an_upload(client):
    def upload(text, encoding="utf-8-sig"):
        return client.post("/demos/export", {"file": SimpleUploadedFile("My Demo.txt", text.encode(encoding))})

    assert client.get("/demos/").text.count('name="script"') == len(demo_scripts())
    response = upload(SCRIPT)
    assert response.headers["Content-Disposition"] == 'attachment; filename="my-demo.html"'
    assert "My title" in response.text
    response = upload(SCRIPT, "utf-16")
    assert (response.status_code, "save it with the UTF-8 encoding" in response.text) == (400, True)
    response = upload(BROKEN)
    assert (response.status_code, response.text[:23]) == (400, "my-demo.txt:8: scene 2:")
    assert client.post("/demos/export", {"script": "../none"}).status_code == 404
    assert not Cluster.objects.exists()


def test_kubectl_line_can_have_a_pipe(script, capsys):
    lines = "create namespace a --dry-run=client -o yaml | kubectl apply -f -\n> kubectl get namespace a"
    script.write_text(SCRIPT.replace("get namespaces", lines))
    call_command("lab", "check", script)
    assert capsys.readouterr().out == "own.txt: OK, 2 scenes\n"


@pytest.mark.parametrize("command", ["$ cat", "kubectl apply -f", "kubectl create configmap a --from-file"])
def test_script_cannot_read_a_file_of_the_host(script, tmp_path, command):
    script.write_text(SCRIPT.replace("kubectl get namespaces", f"{command} {script}"))
    with pytest.raises(CommandError, match=r"(?i)no such file|does not exist"):
        call_command("demo", "export", script, tmp_path / "a.html")
