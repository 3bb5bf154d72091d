"""Image descriptions from a lab, a class and the server."""

import io
import zipfile

import pytest
from django.core.management import CommandError, call_command

from core.models import Assignment, Cluster, Course, Enrollment
from core.simulator.engine.lifecycle import checkpoint
from core.teaching.authoring.unzipping import lab_files
from core.teaching.classes.assigning import assignments
from core.teaching.classes.student_work import runs
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.activities import activities
from tests.support.analysis.why.asked import asked
from tests.support.teaching.classroom.images import run_images
from tests.support.teaching.labs.custom_lab import write_lab
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

LESSON = "---\nkind: write\ntitle: Storing\nask: What stores the objects?\naccept: [etcd]\n---\nAnswer in one word.\n"
PAGE = "/class/ABCDE/images/"


def saying(word):
    return f'script = "echo {word}; sleep 999"'


@pytest.fixture
def server_folder(tmp_path, settings):
    settings.IMAGES = tmp_path / "images"
    settings.IMAGES.mkdir()
    return settings.IMAGES


def test_a_lab_overrides_its_class_and_the_class_the_server(client, tmp_path, settings, server_folder):
    settings.LABS = [tmp_path]
    (write_lab(tmp_path, LESSON) / "image.a.toml").write_text(saying("lab"))
    for name in ("image.a.toml", "image.b.toml", "c.toml"):
        (server_folder / name).write_text(saying("server"))
    course = Course.objects.create(code="ABCDE", opened=0)
    posted = {"name": ["a", "b", ""], "description": [saying("class")] * 2 + [""], "has_known_images_only": "on"}
    assert client.post(PAGE, posted).status_code == 302
    course.refresh_from_db()
    assignment = Assignment.objects.create(course=course, lab="mine")
    student = runs.open_run(assignment, Enrollment.objects.create(course=course, name="Kim"))

    world, found = run_images(student.cluster, "a", "b", "c", "d")
    assert found == {"a": saying("lab"), "b": saying("class"), "c": saying("server")}
    assert "only images that are in the catalog or described exist" in asked(moment_of(world), "pod/default/d")[0]


@pytest.mark.parametrize("kind", ["drill", "exam", "game-day"])
def test_every_kind_of_assignment_gets_the_images_of_its_class(kind):
    course = Course.objects.create(code="ABCDE", opened=0, images={"a": saying("class")}, has_known_images_only=True)
    assignment = assignments.add(course, kind, activities()[kind].choices()[0].name, assignments.Schedule())
    student = runs.open_run(assignment, Enrollment.objects.create(course=course, name="Kim"))
    world = World.as_it_was(checkpoint.take(student.cluster), "copy")
    stored = {each["metadata"]["name"]: each["data"] for each in world.all("configmaps", "kube-public")}
    assert stored["images.class"] == {"image.a.toml": saying("class"), "unknown-images": "refuse"}


def test_the_command_line_can_refuse_unknown_images():
    call_command(
        "cluster", "create", "strict", "--workers=1", "--members=1", "--known-images-only", stdout=io.StringIO()
    )
    assert run_images(Cluster.named("strict"), "a")[1] == {}


@pytest.mark.parametrize(
    ("name", "text", "message"),
    [
        ("shop", "\r\nports = [0]", "line 2: ports[0] must be a whole number"),
        ("acme/shop", "ports = [80]", "the name must be the last part"),
        ("shop", "#</textarea>\nx", "at line 2"),
    ],
)
def test_the_class_page_keeps_an_invalid_description_and_names_the_error(client, name, text, message):
    Course.objects.create(code="ABCDE", opened=0)
    page = client.post(PAGE, {"name": name, "description": text + "\n"}).content.decode()
    assert message in page
    assert f'value="{name}"' in page
    assert page.count("</textarea>") == 2
    assert Course.objects.get().images == {}


def test_an_invalid_file_is_named_with_its_line(tmp_path, server_folder):
    for folder in (write_lab(tmp_path, LESSON), server_folder):
        (folder / "image.shop.toml").write_text("\n\nport = 80")
    with pytest.raises(BadLab, match=r"image.shop.toml.*3.*port is an unknown key"):
        read_lab(tmp_path / "mine")
    with pytest.raises(CommandError, match=r"image.shop.toml: line 3: port is an unknown key"):
        call_command("cluster", "create", "new")


def test_an_uploaded_lab_keeps_its_descriptions():
    file, problems = io.BytesIO(), []
    with zipfile.ZipFile(file, "w") as archive:
        for name in ("lab.yaml", "image.shop.toml"):
            archive.writestr(f"mine/{name}", "")
    file.seek(0)
    assert ([path.name for path in lab_files(file, "lab", problems)], problems) == (["lab.yaml", "image.shop.toml"], [])
