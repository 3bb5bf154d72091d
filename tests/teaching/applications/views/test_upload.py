"""*Open your application* and *Open as a cluster* take each form of input, and a bad one creates nothing."""

import gzip
import io
import zipfile
from base64 import b64encode

import pytest
from django.contrib.sessions.models import Session
from django.core.files.uploadedfile import SimpleUploadedFile

from core.analysis.resilience.results import Options
from core.lib.kube.import_notes import CONFIGMAP, NAMESPACE
from core.models import Cluster, ClusterObject, ResilienceRun
from core.simulator.jobs import positions
from core.teaching.applications import opening
from core.web.common.job_position import browser_key
from core.web.reports import runs, work
from tests.support.analysis.resilience.inputs.samples import manifest
from tests.support.teaching.classroom.people import gather
from tests.support.web.dashboard.markup import parse
from tests.support.web.reports.samples import MANIFEST, PASSWORD
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

BROKEN = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n\tstringData: {a: </textarea><b>hunter2}\n"


def zipped(files):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for path, content in files.items():
            archive.writestr(path, content)
    return packed.getvalue()


def joined(files):
    """Return the fields that the page's script sends."""
    sizes = ",".join(str(len(content)) for content in files.values())
    upload = SimpleUploadedFile(next(iter(files)), b"".join(files.values()))
    return {"files": upload, "paths": list(files), "sizes": sizes}


def kept_run(**scope):
    run = runs.create(runs.Scope(scope.get("cluster"), None), "tester", ["shop/web.yaml"], Options())
    packed = next(work.report({"shop/web.yaml": MANIFEST}, Options(), 1))
    runs.update(run, manifests=packed, state=ResilienceRun.State.FINISHED)
    return packed


def has_password(text):
    return PASSWORD in text or b64encode(PASSWORD.encode()).decode() in text


@pytest.fixture
def opened(monkeypatch):
    """Record the input of each import, which then returns an existing cluster."""
    calls, cluster = [], World("lab", workers=1).cluster

    def record(manifests, *, name, requester, on_progress):
        calls.append(([(each.file, each.title) for each in manifests.documents], name))
        return cluster

    monkeypatch.setattr(opening, "open_application", record)
    return calls


@pytest.mark.parametrize(
    ("fields", "file", "name"),
    [
        pytest.param({"text": MANIFEST.decode().replace("\n", "\r\n")}, "pasted.yaml", "", id="text"),
        pytest.param({"files": SimpleUploadedFile("My_Shop (1).yaml", MANIFEST)}, "My_Shop (1).yaml", "my-shop-1"),
        pytest.param(joined({"lab/k8s/a.yaml": MANIFEST, "lab/package.json": b""}), "lab/k8s/a.yaml", "lab-2"),
        pytest.param(joined({"a.yaml": MANIFEST} | {f"{n}.json": b"" for n in range(899)}), "a.yaml", "", id="many"),
        pytest.param(joined({"shop.zip": zipped({"k8s/a.yaml": MANIFEST})}), "a.yaml", "shop", id="zip"),
    ],
)
def test_each_form_of_manifests_is_imported(client, opened, fields, file, name):
    assert client.post("/open", fields).url.startswith("/clusters/lab/?level=application")
    ((documents, given_name),) = opened
    assert [title for _, title in documents] == ["Deployment web", "Service web", "Secret web"]
    assert documents[0][0].endswith(file)
    assert given_name == name


@pytest.mark.parametrize("form", ["renamed", "unpacked", "zipped", "pasted"])
def test_a_cluster_file_is_not_imported_as_manifests(client, opened, form):
    file = client.get("/clusters/lab/file").content
    fields = {
        "renamed": joined({"copy.bin": file}),
        "unpacked": joined({"copy.json": gzip.decompress(file)}),
        "zipped": joined({"copy.zip": zipped({"a/lab.cvz": file, "notes.txt": b""})}),
        "pasted": {"text": gzip.decompress(file).decode().rstrip()},
    }
    assert client.post("/open", fields[form]).url == ("/clusters/lab-2/" if form == "pasted" else "/clusters/copy/")
    assert not opened


def test_a_refusal_keeps_the_text_only_in_the_response(client):
    response = client.post("/open", {"text": BROKEN})
    page = parse(response.text)
    assert page.by_id("upload-error").label.startswith("pasted.yaml:4: ")
    assert page.by_id("pasted").text == "\n" + BROKEN
    assert "autofocus" in page.by_id("pasted").attributes
    assert (response.status_code, "no-store" in response["Cache-Control"]) == (400, True)
    assert not any("hunter2" in str(each.get_decoded()) for each in Session.objects.all())
    assert not Cluster.objects.exists()
    assert client.get("/open").url == "/"


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"text": " "}, "hoose files, or paste manifests"),
        (joined({"logo.png": b"\x89PNG\xff"}), "logo.png"),
        (joined({"a.zip": zipped({"README.md": b"hello"})}), "no Kubernetes objects"),
    ],
)
def test_input_without_manifests_gets_a_message(client, fields, message):
    assert message in parse(client.post("/open", fields).text).by_id("upload-error").label


def test_the_browser_gets_the_stage_of_its_import(client, rf):
    client.get("/")
    request = rf.get("/")
    request.COOKIES = {name: cookie.value for name, cookie in client.cookies.items()}
    with positions.published_as(browser_key(request)):
        positions.publish_stage("Starting the simulation")
        assert client.get("/job-position").text == "Starting the simulation"
        positions.publish_stage("")
    assert not client.get("/job-position").text


def test_a_report_opens_as_a_cluster_without_the_values_of_its_secrets(client):
    assert not has_password(gzip.decompress(kept_run()).decode())
    assert client.post("/resilience/open", {"run": 1}).url.startswith("/clusters/shop/?level=application")
    objects = str(list(ClusterObject.objects.values()))
    assert "example.com/acme/web:1" in objects
    assert not has_password(objects)
    assert client.get("/clusters/shop/assumptions").text.count("replaced with placeholders") == 1


def test_the_objects_of_an_imported_cluster_can_be_imported_again(client):
    notes = manifest("ConfigMap", CONFIGMAP, metadata={"namespace": NAMESPACE, "uid": "1"}, data={"invalid": "[]"})
    assert client.post("/open", {"text": MANIFEST.decode() + notes}).status_code == 302


def test_a_student_cannot_open_a_report_as_a_cluster(settings):
    settings.IS_SHARED = True
    student = gather().browsers["eve"]
    cluster = Cluster.objects.get(student__isnull=False)
    kept_run(cluster=cluster)
    page = f"/clusters/{cluster.name}/resilience/"
    response = student.get(page)
    assert (response.status_code, "Open as a cluster" in response.text) == (200, False)
    assert student.post(f"{page}open", {"run": 1}).status_code == 403
