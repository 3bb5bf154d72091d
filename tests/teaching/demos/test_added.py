"""Demos in an instructor's folder and in uploads."""

import re
import shutil
from pathlib import Path

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command

from core.models import Cluster, DemoRun, Upload
from core.simulator.engine.creation import clusters
from core.teaching.demos.script_registry import added_files, offered, script_named
from core.teaching.exercise_format.loading.demo_files import script_name
from core.teaching.exercise_format.loading.registry import lab_names, uploads_folder
from tests.support.hostile.packs import SOUND
from tests.support.teaching.classroom.staff import login, upload
from tools.site.demos import select_demos

pytestmark = pytest.mark.django_db(transaction=True)

SCRIPT = "# My title\n# About.\n\n> cluster --members 1 --workers 0\n\n# First.\n\n> kubectl get ns\n# Second.\n"
FAILING = SCRIPT.replace("get ns", "get pod none")
GERMAN = 'msgid "My title"\nmsgstr "Mein Titel"\n'


@pytest.fixture(autouse=True)
def without_uploads():
    yield
    shutil.rmtree(uploads_folder(), ignore_errors=True)


@pytest.fixture
def folder(settings, tmp_path):
    settings.LABS = [tmp_path]
    for name in ("01 My Demo.TXT", "solution.txt", "scripts.txt", "._hidden.txt"):
        (tmp_path / name).write_text(SCRIPT)
    (tmp_path / "notes.txt").write_text("You wrote:\n> cluster is down\n")
    return tmp_path


def present(browser, text=SCRIPT, name="talk.txt", encoding="utf-8"):
    return browser.post("/own-labs/", {"file": SimpleUploadedFile(name, text.encode(encoding))})


def test_folder_is_listed_as_its_files_are_now(client, folder):
    (path,) = added_files()
    assert "/scripts/my-demo/" in client.get("/demos/").text
    assert "My title" not in client.get("/learn/").text + str([script.title for script in offered() + select_demos([])])
    (folder / "de.po").write_text(GERMAN)
    assert "Mein Titel" in client.get("/demos/", headers={"Accept-Language": "de"}).text
    path.write_text(SCRIPT.replace("cluster", "clustr"))
    (folder / "node.txt").write_text(SCRIPT)
    page = client.get("/demos/").text
    assert "01 My Demo.TXT:4: " in page
    assert "node.txt: a demo named" in page
    assert "My title" not in page


@pytest.mark.soak
def test_commands_find_a_demo_by_name_and_by_folder(folder, capsys):
    call_command("demo", "export", "my-demo", folder / "out.html")
    call_command("lab", "check", "my-demo")
    (folder / "bad.txt").write_text(FAILING)
    with pytest.raises(CommandError, match="1 of 2 failed"):
        call_command("lab", "check", folder)
    assert "01 My Demo.TXT: OK, 2 scenes\n" * 2 + "bad.txt:8: scene 2: " in capsys.readouterr().out


@pytest.mark.soak
def test_run_outlasts_its_script(client):
    page = present(client, name="Größe (2).txt", encoding="utf-8-sig").url
    assert "My title" in client.get(page).text
    assert "grosse-2.txt:8: scene 2: " in present(client, FAILING, "Größe (2).txt").text
    assert "Start the new version" not in client.get(page).text
    present(client, SCRIPT.replace("get ns", "get sa"), "Größe (2).txt")
    assert "Start the new version" in client.get(page).text
    client.post("/own-labs/", {"remove": "demo-grosse-2"})
    assert "was removed" in client.get(page).text
    assert client.post("/clusters/grosse-2/showing/do/on", {"act": 0}).status_code == 409
    clusters.delete(Cluster.objects.get(name="grosse-2-2"))
    assert {client.get(path).status_code for path in ("/", "/learn/", "/demos/", "/clusters/grosse-2/")} == {200}


@pytest.mark.parametrize(
    ("name", "text", "error"),
    [
        ("Rollout.txt", SCRIPT, "already exists; rename the file"),
        ("a.txt", "", "no demo script"),
        ("solution.txt", SCRIPT, "no demo script"),
        ("a.txt", SCRIPT + "# ä", "a.txt:10: the file is not UTF-8"),
        ("a.txt", SCRIPT + "#" * 300_000, "256 KiB"),
    ],
    ids=["built-in", "empty", "reserved", "encoding", "size"],
)
def test_refused_script_leaves_nothing(name, text, error):
    response = present(login("grace"), text, name, "cp1252")
    assert (response.status_code, error in response.text) == (400, True)
    assert (added_files(), Upload.objects.count(), DemoRun.objects.count()) == ([], 0, 0)


def test_different_files_get_different_names():
    stems = ("演示", "Демо", "a" * 50 + "1", "a" * 50 + "2")
    assert len({script_name(Path(f"{stem}.txt")) for stem in stems}) == len(stems)


def test_upload_is_private_until_its_owner_shares_it(settings):
    settings.IS_SHARED = True
    owner, colleague, member = login("grace"), login("colleague"), login("member", teaches=False)
    assert [present(each).status_code for each in (member, owner, colleague)] == [403, 302, 400]
    assert "/own-labs/" not in member.get("/demos/").text
    for browser in (colleague, member):
        assert "My title" not in browser.get("/demos/").text
        assert browser.post("/scripts/talk/").status_code == 404
        assert browser.post("/demos/export", {"script": "talk"}).status_code == 404
    owner.post("/own-labs/demo-talk/staff/", {"role-grace": "owner"})
    assert member.post("/scripts/talk/").status_code == 302


@pytest.mark.soak
def test_lab_form_takes_demos():
    owner = login("grace")
    demos = {"talks/One.txt": SCRIPT, "talks/de.po": GERMAN, "answers.txt": "# A\n# B\n\n> kubectl get ns"}
    assert "two.txt:8: scene 2" in upload(owner, {"two.txt": FAILING}).text
    assert upload(owner, SOUND | demos).status_code == 302
    assert "is not read" not in owner.get("/own-labs/").text
    assert script_named("one").translations.texts["de"]["My title"] == "Mein Titel"
    assert "would delete one" in upload(owner, SOUND).text
    owner.post("/own-labs/", {"labs": SimpleUploadedFile("mine.txt", SCRIPT.encode())})
    assert [path.name for path in added_files()] == ["mine.txt", "one.txt"]
    assert "mine" in lab_names()


def test_wrong_output_is_refused_with_its_line(client):
    response = present(client, SCRIPT.replace("get ns", "get ns\nweb 7/7"))
    assert response.status_code == 400
    assert re.search("talk.txt:8: scene 2: .*did not print .{1,6}web 7/7", response.text)
    assert added_files() == []


@pytest.mark.soak
@pytest.mark.parametrize(
    ("demos", "warning", "kept"),
    [
        ({"a.txt": FAILING, "b.txt": SCRIPT}, "a.txt:8: scene 2", ["b.txt"]),
        ({"rollout.txt": SCRIPT}, "already exists", []),
        ({"old/a.txt": SCRIPT, "new/a.txt": SCRIPT}, "occurs twice", []),
        ({"a.txt": SCRIPT + "#" * 300_000}, "256 KiB", []),
    ],
)
def test_bad_demo_does_not_stop_the_labs_of_its_zip(client, demos, warning, kept):
    assert upload(client, SOUND | demos).status_code == 302
    assert warning in client.get("/own-labs/").text
    assert "mine" in lab_names()
    assert [path.name for path in added_files()] == kept


def test_demo_does_not_replace_labs(client):
    upload(client, SOUND)
    assert "would delete mine" in upload(client, {"a.txt": SCRIPT}).text


def test_zip_of_the_same_name_deletes_no_lab_on_a_server_without_logins(client):
    upload(client, SOUND)
    unrelated = {path.replace("mine", "other"): text for path, text in SOUND.items()}
    assert "would delete mine" in upload(client, unrelated).text
    assert "mine" in lab_names()


def test_private_demo_does_not_hide_another_numbered_one(settings):
    settings.IS_SHARED = True
    first, second = login("grace"), login("colleague")
    assert [present(first, name="1.txt").status_code, present(second, name="2.txt").status_code] == [302, 302]
    assert re.findall(r"/scripts/(\d)/", first.get("/demos/").text) == ["1"]


def test_markup_stays_text(client, folder):
    markup = "<img src=x>"
    text = re.sub("My title|About", markup, SCRIPT)
    (folder / f"bad {markup}.txt").write_text(SCRIPT.replace("cluster", "clustr"))
    pages = [
        present(client, f"{text}\n> echo '{markup}'; false\n> expect '{markup}' == ''\n# Third.\n"),
        client.get(present(client, text, f"{markup}.txt").url),
        client.get("/demos/"),
        client.post("/demos/export", {"script": "img-srcx"}),
    ]
    assert [("&lt;img src" in page.text, markup in page.text) for page in pages] == [(True, False)] * len(pages)


def test_broken_demo_does_not_remove_its_earlier_version(client):
    upload(client, SOUND | {"a.txt": SCRIPT, "de.po": GERMAN})
    upload(client, SOUND | {"a.txt": FAILING})
    assert "a.txt:8: scene 2" in client.get("/own-labs/").text
    assert [path.read_text() for path in added_files()] == [SCRIPT]
    assert "Mein Titel" in client.get("/demos/", headers={"Accept-Language": "de"}).text


def test_demo_in_a_subfolder_is_reported(client, folder):
    (folder / "talks").mkdir()
    (folder / "talks" / "first.txt").write_text(SCRIPT)
    assert "talks/first.txt: demos in subfolders are not read" in client.get("/demos/").text
