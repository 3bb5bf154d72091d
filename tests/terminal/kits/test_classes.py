"""An instructor uploads a kit, and the clusters of the class follow it."""

import io

import pytest
from django.core.management import call_command

from core.models import ClusterObject, Course, Enrollment, StoredKit
from core.teaching.classes.assigning import assignments
from core.teaching.classes.student_work import runs
from core.terminal.kits.attachment import current_kit
from tests.support.terminal.kits.course import COURSE, zipped

pytestmark = pytest.mark.django_db

PAGE = "/class/ABCDE/kit/"


def descriptions():
    return "".join(ClusterObject.objects.filter(name="images.kit").values_list("value", flat=True))


def test_the_page_reports_on_a_kit_and_keeps_it_after_a_bad_upload(client):
    Course.objects.create(code="ABCDE", opened=0)
    files = COURSE | {"<b>.md": "\n`kubectl run a --image=acme/cart`"}
    for _ in range(2):
        assert "&lt;b&gt;.md:2" in client.post(PAGE, {"kit": zipped(files)}, follow=True).text
    refused = client.post(PAGE, {"kit": zipped({"../a": ""})})
    assert (refused.status_code, StoredKit.objects.count()) == (400, 1)
    assert "leaves the folder" in refused.text
    assert '# [images."acme/cart"]' in client.get(f"{PAGE}?download=kit.toml").text
    assert client.get(f"{PAGE}?download=findings.txt").text.startswith("<b>.md:2: image acme/cart")
    assert "  <b>.md\n" in client.get(f"{PAGE}?download=verdicts.txt").text
    page = client.get(PAGE).text
    assert "No obstacle found" in page
    assert 'Stand-in images: <span class="mono">acme/cart<' in page
    assert "only imitates responses" in page
    assert "<b>.md" not in page


def test_a_students_cluster_follows_the_kit_of_its_class(client, tmp_path):
    course = Course.objects.create(code="ABCDE", opened=0)
    client.post(PAGE, {"kit": zipped(COURSE)})
    course.refresh_from_db()
    assignment = assignments.add(course, "cluster", "managed", assignments.Schedule())
    student = runs.open_run(assignment, Enrollment.objects.create(course=course, name="Kim"))
    assert "image.shop.toml" in descriptions()
    for page in ("", "gradebook/"):
        assert "Kim" in client.get(f"/class/ABCDE/{page}").text

    (tmp_path / "image.cart.toml").write_text("ports = [80]")
    call_command("kit", "attach", tmp_path, "--class=ABCDE", stdout=io.StringIO())
    assert list(current_kit(student.cluster).files) == ["image.cart.toml"]
    assert ("image.cart.toml" in descriptions(), "image.shop.toml" in descriptions()) == (True, False)

    client.post(PAGE, {"remove": ""})
    assert (current_kit(student.cluster), descriptions()) == (None, "")
