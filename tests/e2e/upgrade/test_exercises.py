"""Exercises of earlier releases keep working. `make check-exercises` plays all that those releases shipped."""

import io
import json
import re
import shutil
import zipfile
from contextlib import nullcontext
from dataclasses import replace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.urls import reverse

from core.lib.instance.paths import ROOT
from core.lib.releases import CURRENT_RELEASE, is_at_least
from core.models import Cluster
from core.teaching.authoring import uploads
from core.teaching.authoring.solutions.proofs import prove
from core.teaching.demos.script import read_script
from core.teaching.demos.virtual import DemoFailed, VirtualDemo
from core.teaching.drills import proofs
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.script import read_scripts
from core.teaching.drills.setup import set_up_drill
from core.teaching.drills.verdict import Check
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import DRILLS, lab_named
from core.teaching.exercise_format.loading.release_guess import fitting_leniencies
from core.teaching.exercise_format.loading.releases import FIRST_WITH_FIELD, as_assigned
from core.teaching.exercise_format.loading.stored_guess import code_digest
from core.teaching.parsing.problems import BadLab
from core.teaching.scripts.virtual_cluster import START
from tests.support.upgrade.clusters import FIXTURES
from tests.support.upgrade.leniencies import CASES, OWN_SELECTOR, manifest

pytestmark = pytest.mark.django_db

PROBE_LOOP = "Add a `livenessProbe`. Wait until `reason == 'CrashLoopBackOff'`."
WEBHOOK_DRILL = FIXTURES / "aea12f78-webhook-drill"
CARD = "title: Own\nabout: A lab.\nminutes: 5\nconcepts: []\nmembers: 1\nworkers: 1\n"
MISSPELLED = """
---
kind: act
title: Run
wants:
  - {say: A Pod runs., that: "objects.pods.exists(p, p.status.phaze == 'Running')"}
---
Run a Pod.
"""


def lab_files(text="Read this.", release="", objects=""):
    card = CARD + (f"release: {release}\n" if release else "") + f"---\n{objects}"
    return {"lab.yaml": card, "lesson.md": f"---\nkind: explain\ntitle: Read\n---\n{text}\n"}


def write_lab(folder, *arguments, **options):
    for name, text in lab_files(*arguments, **options).items():
        (folder / name).write_text(text)
    return folder


def copy_with_release(source, parent, release):
    folder = shutil.copytree(source, parent / source.name)
    card = re.sub(r"(?m)^release:.*\n", "", (folder / "lab.yaml").read_text())
    (folder / "lab.yaml").write_text(f"release: {release}\n{card}" if release else card)
    return folder


@pytest.fixture
def upload(client, settings, tmp_path):
    settings.DATA_DIR = tmp_path

    def post(files):
        archive = uploads.zipped({f"own/{name}": text.encode() for name, text in files.items()})
        return client.post(reverse("own-labs"), {"labs": SimpleUploadedFile("own.zip", archive)}, follow=True)

    return post


@pytest.mark.consistency
def test_each_built_in_exercise_names_a_release_and_gets_no_leniency():
    cards = list((ROOT / "core/teaching/catalog").rglob("lab.yaml"))
    assert cards
    lenient = []
    for card in cards:
        (release,) = re.findall(r"^release: (.*)", card.read_text(), re.MULTILINE)
        assert is_at_least(release, FIRST_WITH_FIELD), card
        if fitting_leniencies(release, card.parent, card.read_text(), card.with_name("lesson.md").read_text()):
            lenient.append(card.parent.name)
    assert lenient == []


@pytest.mark.consistency
def test_no_built_in_demo_gets_a_leniency():
    scripts = list(map(read_script, (ROOT / "core/teaching/catalog/demos").glob("*.txt")))
    assert scripts
    assert [script.name for script in scripts if script.beginning.leniencies] == []


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("option", "passes"), [("", True), ("--release 0.5.0", True), ("--release 0.6.0", False)])
def test_an_earlier_demo_still_sees_the_back_off_soon_after_a_probe(tmp_path, option, passes):
    lines = [
        "# Probes",
        "# A probe fails.",
        "",
        f"> cluster --members 1 --workers 1 {option}",
        "| {apiVersion: v1, kind: Pod, metadata: {name: live}, spec: {containers: [",
        "|   {name: web, image: nginx, livenessProbe: {tcpSocket: {port: 81}}}]}}",
        "",
        "> within 80s objects.pods.exists(p, has(p.status.containerStatuses) && p.status.containerStatuses.exists(c, "
        "has(c.state.waiting) && c.state.waiting.reason == 'CrashLoopBackOff'))",
        "# The kubelet backs off.",
    ]
    (tmp_path / "probes.txt").write_text("\n".join(lines) + "\n")
    with (
        nullcontext() if passes else pytest.raises(DemoFailed),
        VirtualDemo(read_script(tmp_path / "probes.txt")) as demo,
    ):
        assert any(list(demo.steps()))


@pytest.mark.parametrize("release", ["0.3.0", "0.4.0", "0.5.0"])
def test_a_later_release_does_not_give_a_drill_the_leniencies_of_an_earlier_one(tmp_path, release):
    beginning = read_lab(copy_with_release(WEBHOOK_DRILL, tmp_path, release)).beginning
    assert (beginning.leniencies, beginning.alternatives) == (frozenset(), ())


@pytest.mark.parametrize("release", ["0.10.0", "9.0.0"])
@pytest.mark.parametrize("feature", ["", "new_field: 1", "ticket: []\nkind: new"])
def test_a_newer_release_is_the_only_error_and_names_both_numbers(tmp_path, release, feature):
    with pytest.raises(BadLab) as raised:
        read_lab(write_lab(tmp_path, release=f"{release}\n{feature}"))
    message = f"this file is for cluster-viz {release}, but you have {CURRENT_RELEASE}; upgrade cluster-viz"
    assert str(raised.value) == f"lab.yaml:7: {message}"


def test_an_upload_keeps_its_leniencies_until_more_than_prose_changes(upload):
    def pulls_any_image(files):
        assert upload(files).status_code == 200
        return "image-names" in lab_named("own").beginning.leniencies

    assert not pulls_any_image(lab_files("The Pod shows ImagePullBackOff."))
    assert not pulls_any_image(lab_files("The Pod usually shows ImagePullBackOff."))
    reworded = {name: text.replace("title: ", "title: New ") for name, text in lab_files("The Pod waits.").items()}
    assert not pulls_any_image(reworded)
    with zipfile.ZipFile(io.BytesIO(uploads.export("own"))) as archive:
        downloaded = {name.removeprefix("own/"): archive.read(name).decode() for name in archive.namelist()}
    uploads.remove("own")
    assert not pulls_any_image(downloaded)
    assert pulls_any_image(downloaded | lab_files("Run `kubectl get pods`."))


@pytest.mark.parametrize(("text", "expected"), [(PROBE_LOOP, {"sysctls", "probe-backoff"}), ("Read.", {"sysctls"})])
def test_a_selection_that_0_5_0_stored_gains_the_later_leniencies(tmp_path, text, expected):
    folder = write_lab(tmp_path, text)
    stored = {"digest": code_digest(folder), "leniencies": [["sysctls"]]}
    (folder / "guessed-leniencies.txt").write_text(json.dumps(stored))
    assert read_lab(folder).beginning.leniencies == expected


@pytest.mark.parametrize("release", ["", "0.5.0"])
@pytest.mark.parametrize("is_lenient", [True, False])
def test_rewording_an_upload_keeps_its_back_off(upload, release, is_lenient):
    texts = {True: "Add a `livenessProbe`, and wait for CrashLoopBackOff.", False: "Add a `livenessProbe`, and wait."}
    for text in (texts[is_lenient], texts[not is_lenient]):
        assert upload(lab_files(text, release)).status_code == 200
        assert ("probe-backoff" in lab_named("own").beginning.leniencies) == is_lenient


def test_the_release_is_no_part_of_the_edition(tmp_path):
    assert read_lab(copy_with_release(WEBHOOK_DRILL, tmp_path, "0.1.0")).edition == read_lab(WEBHOOK_DRILL).edition


@pytest.mark.parametrize("release", ["0.2.5", "0.1", "[0.1.0]", "''"])
def test_an_unknown_release_is_refused(tmp_path, release):
    with pytest.raises(BadLab, match=r"lab\.yaml:7: .*release"):
        read_lab(write_lab(tmp_path, release=release))


@pytest.mark.parametrize(
    ("release", "text", "name", "is_kept"),
    [
        ("", "Create a webhook.", "webhook-certificates", True),
        ("", "Create a webhook. On a real cluster, you also add a caBundle.", "webhook-certificates", True),
        ("", "The webhook fails with `certificate signed by unknown authority`.", "webhook-certificates", False),
        ("", "Add the `caBundle`.", "webhook-certificates", False),
        ("", "On a real cluster, you also\nadd a caBundle.", "webhook-certificates", True),
        ("", "You do not need to add a `caBundle`.", "webhook-certificates", True),
        ("", "`clientConfig.caBundle` is ignored here.", "webhook-certificates", True),
        ("", "Simulate an outage, so that the webhook reports x509.", "webhook-certificates", False),
        ("", "The operations are CREATE, UPDATE, DELETE and CONNECT.", "connect-admission", True),
        ("", "Match UPDATE and CONNECT for `pods/exec`.", "connect-admission", False),
        ("", "While the load runs, no request may fail.", "capacity", True),
        ("", "Raise the load until requests fail.", "capacity", False),
        ("", "The rollout stops with ProgressDeadlineExceeded.", "endless-jobs", False),
        ("", "Set `activeDeadlineSeconds`, so that no Job runs forever.", "endless-jobs", False),
        ("0.1.0", "Add the `caBundle`.", "webhook-certificates", True),
        ("0.2.0", "Create a webhook.", "webhook-certificates", False),
        (CURRENT_RELEASE, "Create a webhook.", "webhook-certificates", False),
        ("", "Run `cluster-viz.dev/shop/cart:1.0`.", "webhook-certificates", False),
        ("", "Connect to the Pod.", "connect-admission", True),
        ("", "Deny the operation CONNECT.", "connect-admission", False),
        ("", "Set `manualSelector: true`.", "job-selectors", False),
        ("", "The Pod shows SysctlForbidden.", "sysctls", False),
        ("", "The Pod shows ImagePullBackOff.", "image-names", False),
        ("", "Send load, and watch the autoscaler.", "capacity", True),
        ("", "Raise the load until requests time out.", "capacity", False),
        ("", "Wait for the Job.", "endless-jobs", False),
        ("", "The Job fails with DeadlineExceeded.", "endless-jobs", True),
        *((each, "Decode it.", "gnu-options", each != "0.3.0") for each in ("", "0.1.0", "0.2.0", "0.3.0")),
        *((each, "Run `hey`.", "hey-connections", each != "0.3.0") for each in ("", "0.2.0", "0.3.0")),
        ("0.2.0", "The Pod shows Evicted.", "evicted-status", True),
        ("0.2.0", "The Pod stays in ContainerCreating.", "unused-volumes", True),
        ("0.2.0", "Mount the volume.", "unused-volumes", False),
        *((each, PROBE_LOOP, "probe-backoff", each != "0.6.0") for each in ("", "0.2.0", "0.3.0", "0.5.0", "0.6.0")),
        ("0.5.0", "Add a `livenessProbe`. Only later does the Pod show `CrashLoopBackOff`.", "probe-backoff", False),
        ("0.5.0", "Wait until `reason == 'CrashLoopBackOff'`.", "probe-backoff", False),
        ("0.5.0", "```\nnodeName: a\npersistentVolumeClaim: {}\n```", "volume-node-affinity", True),
        ("0.5.0", "```\npersistentVolumeClaim: {}\n```", "volume-node-affinity", False),
        ("0.2.0", "Add a probe.", "closed-probe-ports", False),
        ("", "Set `readinessProbe.httpGet.port` to 8081.", "closed-probe-ports", False),
        ("", "The probe uses the wrong port.", "closed-probe-ports", True),
        ("", "If a probe uses the wrong port, the Pod never becomes ready.", "closed-probe-ports", False),
        ("", "A common mistake is a probe on the wrong port.", "closed-probe-ports", False),
        ("", "Wait. If you see ImagePullBackOff, check your spelling.", "image-names", True),
        ("", "A private registry usually needs a pull secret.", "image-names", True),
        ("", "Elsewhere, you would need --allowed-unsafe-sysctls.", "sysctls", True),
        ("", "On EKS, the Pod shows SysctlForbidden.", "sysctls", True),
        ("", "If you raise the load, requests time out.", "capacity", False),
        ("", "Use your kubeconfig.", "server-kubeconfigs", False),
    ],
)
def test_the_field_or_else_the_files_select_a_leniency(tmp_path, release, text, name, is_kept):
    assert (name in read_lab(write_lab(tmp_path, text, release)).beginning.leniencies) == is_kept


@pytest.mark.parametrize(("release", "is_kept"), [("", True), (CURRENT_RELEASE, False)])
def test_an_assignment_of_the_first_release_overrules_the_files_but_not_the_field(tmp_path, release, is_kept):
    lab = as_assigned(read_lab(write_lab(tmp_path, "Add the `caBundle`.", release)), "0.1.0")
    assert ("webhook-certificates" in lab.beginning.leniencies) == is_kept


@pytest.mark.parametrize(
    ("text", "is_kept"),
    [
        ("The missing `caBundle` draws a warning.", True),
        ("At work, cert-manager fills in `clientConfig.caBundle`.", True),
        ("Webhooks fail because of timeouts, x509 errors or missing endpoints.", True),
        ('Das Feld "caBundle" lassen wir weg.', True),
        ("Add the `caBundle` from `ca.crt`.", False),
        ("Patch `/webhooks/0/clientConfig/caBundle`.", False),
        ("The webhook fails with `certificate signed by unknown authority`.", False),
    ],
)
def test_a_webhook_is_not_verified_if_the_lab_has_no_certificate_for_it(tmp_path, text, is_kept):
    lesson = f"```yaml\nclientConfig: {{service: {{namespace: default, name: hook}}}}\n```\n\n{text}"
    assert ("webhook-certificates" in read_lab(write_lab(tmp_path, lesson)).beginning.leniencies) == is_kept


def test_an_assignment_of_the_first_release_keeps_the_inherited_leniencies(tmp_path):
    lab = as_assigned(read_lab(write_lab(tmp_path, "Look for Evicted and FailedMount.")), "0.1.0")
    assert {"gnu-options", "evicted-status", "unused-volumes"} <= lab.beginning.leniencies


@pytest.mark.parametrize("release", ["", "0.1.0", "0.2.0"])
def test_an_earlier_drill_has_the_inherited_leniencies_whatever_its_symptom(tmp_path, release):
    drill = read_lab(copy_with_release(WEBHOOK_DRILL, tmp_path, release))
    assert {"gnu-options", "evicted-status", "unused-volumes"} <= drill.beginning.leniencies


def test_lab_check_names_the_leniencies(tmp_path):
    remarks = io.StringIO()
    call_command("lab", "check", str(write_lab(tmp_path)), stdout=io.StringIO(), stderr=remarks)
    assert "keeps the leniency webhook-certificates of 0.1.0" in remarks.getvalue()
    assert f"add `release: {CURRENT_RELEASE}`" in remarks.getvalue()


def test_an_earlier_lab_is_uploaded_with_warnings_and_starts_with_its_leniencies(client, upload):
    job = manifest("batch/v1", "Job", spec=OWN_SELECTOR)
    refused = upload(lab_files(MISSPELLED, CURRENT_RELEASE, job))
    assert refused.status_code == 400
    assert "phaze" in refused.text
    assert "the API server rejects this object" in refused.text
    accepted = upload(lab_files(MISSPELLED, "", job))
    assert accepted.status_code == 200
    assert re.search("Uploaded with a problem: own/lesson.md.*phaze", accepted.text)
    assert "job-selectors" in accepted.text
    client.post(reverse("begin-lab", args=["own"]))
    assert "job-selectors" in Cluster.objects.get(name="own").leniency_names


@pytest.mark.parametrize(("release", "text", "passes"), [("", "", True), ("0.2.0", "", False), ("", MISSPELLED, False)])
def test_an_earlier_solution_can_list_other_output_but_must_pass(tmp_path, release, text, passes):
    (tmp_path / "solution.txt").write_text("> begin\n> members\n1 of 1 alive\n> next\n")
    notes = list(prove(write_lab(tmp_path, text, release)))
    assert any("did not print '1 of 1 alive'" in note.text for note in notes)
    assert any(note.is_problem for note in notes) != passes


@pytest.mark.long
def test_the_webhook_drill_of_the_first_release_is_proven():
    assert [note.text for note in proofs.prove(WEBHOOK_DRILL, 1) if note.is_problem] == []


@pytest.mark.long
@pytest.mark.parametrize("name", ["webhook-certificates", "sysctls", "closed-probe-ports", "endless-jobs"])
def test_a_drill_gets_the_behavior_that_shows_its_symptom(name):
    case = next(case for case in CASES if case.leniency.name == name)
    beginning = replace(read_lab(WEBHOOK_DRILL).beginning, objects=())
    is_selected = name in beginning.leniencies
    setup = "".join(f"> {line}\n" for line in case.setup)
    scripts = read_scripts(
        f"== setup\n{setup}== symptom\n> {case.command}\n{case.strict if is_selected else case.lenient}"
    )
    found = set_up_drill(beginning, scripts, 1, START).leniencies
    assert (name in found) != is_selected
    assert "gnu-options" in found


@pytest.mark.long
@pytest.mark.parametrize(("release", "passes"), [("", True), ("0.1.0", True), ("0.2.0", False)])
def test_an_earlier_drill_has_no_guard_rails_of_the_cluster(tmp_path, release, passes):
    folder = copy_with_release(DRILLS / "37-service-unreachable", tmp_path, release)
    lesson = folder / "lesson.md"
    lesson.write_text(re.sub(r"changes:\n(  - .*\n)+", "", lesson.read_text()))  # these releases have no such key
    drill = DrillLab(read_lab(folder, seed=1))
    broken = set_up_drill(drill.lab.beginning, drill.scripts, 1, START)
    with broken.restore() as cluster:
        cluster.play(drill.scripts.repairs[0])
        cluster.shell("kubectl cordon worker-1")
        verdict = Check(cluster, drill.expectations(broken.state.time, broken.baseline)).run()
    assert verdict.problems == (() if passes else ("The Node worker-1 is cordoned, or has a new taint.",))
