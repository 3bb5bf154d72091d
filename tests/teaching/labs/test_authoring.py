"""What an author can put in a lab: points, written answers and pictures, and the report of all mistakes."""

import io
import re
import unicodedata

import pytest
from django.core.management import CommandError, call_command

from core.teaching.authoring.uploads import BadPack, install, remove
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.parsing.pictures import PICTURE_MAX, BadPicture, Picture, media_type
from core.teaching.runs.grading import grade
from core.teaching.runs.points import maximum_of
from core.teaching.runs.report import overview, spreadsheet
from core.teaching.runs.written_answers import BadAward, award, written_answers
from tests.support.hostile.packs import packed
from tests.support.teaching.labs.custom_lab import CARD, LESSON, SVG, Learner, home, write_lab
from tests.support.teaching.labs.submissions import changed

__all__ = ["home"]  # fixtures

pytestmark = pytest.mark.django_db(transaction=True)

PNG = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR" + bytes(17) + b"\0\0\0\0IEND\xaeB`\x82"


def test_skipping_earns_nothing_and_a_pass_is_never_lost(client, home):
    lab, learner = read_lab(write_lab(home, LESSON)), Learner(client)
    assert maximum_of(lab) == 8.5
    assert "Points: 0 of 8.5" in [learner.do("on") for _ in lab.steps][-1]
    learner.do("to", 1)
    learner.fault("kill", "scheduler")
    assert "Points: 2.5 of 2.5" in learner.column()
    column = learner.do("over")
    assert 'data-standing="open"' in column
    assert "Points: 2.5 of 2.5" in column
    learner.do("on")
    learner.do("answer", "def reconcile(key, api): pass")
    assert 'data-standing="wrong"' in learner.do("answer", "def reconcile(")
    assert learner.points == 3.5

    file = learner.submission()
    graded = grade(io.BytesIO(file))
    assert ([row.points for row in graded.rows], graded.notes) == ([0, 2.5, 1, 0, 0], ())
    assert "3.5 of 8.5" in overview([("a.cvz", graded)])
    forged = changed(file, lambda header: header["run"]["steps"]["Name it"].update(has_earlier_pass=True, awarded=1))
    assert [row.points for row in grade(io.BytesIO(forged)).rows] == [0, 0, 1, 0, 0]


def test_written_answers_are_matched_or_graded_by_the_instructor(client, home):
    lab, learner = read_lab(write_lab(home, LESSON)), Learner(client)
    for _ in range(3):
        learner.do("on")
    for text, status in {
        "1.2": "wrong",
        "False": "wrong",
        " `1.20`. ": "passed",
        "NO": "passed",
        "GRÖSSE": "passed",
    }.items():
        assert f'data-standing="{status}"' in learner.do("answer", text), text
    learner.do("on")
    assert "Write an answer first." in learner.do("answer", " \r\n")
    assert "The limit is 20." in learner.do("answer", "x" * 21)
    learner.do("answer", "first")
    stale = written_answers(learner.run, lab)[1]
    assert "=&lt;b&gt;\nb</textarea>" in learner.do("answer", "=<b>\r\nb")
    learner.do("over")
    answer = written_answers(learner.run, lab)[1]
    assert (answer.text, answer.awaits_grading, learner.points) == ("=<b>\nb", True, 1)
    for points, digest in ((3, stale.digest), (4.5, answer.digest), (float("nan"), answer.digest)):
        with pytest.raises(BadAward):
            award(learner.run, answer.step, points, digest)
    award(learner.run, answer.step, 3, answer.digest)
    learner.do("over")
    assert "has graded this answer" in learner.do("answer", "better")
    assert learner.points == 4
    assert spreadsheet([("a.cvz", grade(io.BytesIO(learner.submission())))]).endswith(',3,4,"\'=<b>\nb"\n')


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        (PNG, "image/png"),
        (b"\xff\xd8\xff\xe0..\xff\xd9", "image/jpeg"),
        (b"GIF89a..", "image/gif"),
        (b"RIFF\n\0\0\0WEBPVP8L", "image/webp"),
        (SVG.decode().encode("utf-16"), "image/svg+xml"),
        (PNG[:-12], None),
        (b"", None),
        (b"<html><svg xmlns='http://www.w3.org/2000/svg'/></html>", None),
        (b"<!DOCTYPE svg [<!ENTITY a 'b'>]><svg xmlns='http://www.w3.org/2000/svg'/>", None),
    ],
)
def test_picture_is_recognized_by_its_content(content, expected):
    if expected:
        assert media_type(content) == expected
    else:
        with pytest.raises(BadPicture):
            media_type(content)


def test_picture_must_be_a_small_file_in_the_folder(tmp_path):
    folder = write_lab(tmp_path, "")
    (tmp_path / "outside.png").write_bytes(PNG)
    (folder / "link.png").symlink_to(tmp_path / "outside.png")
    (folder / "large.png").write_bytes(PNG + bytes(PICTURE_MAX))
    for source in ("../outside.png", str(tmp_path / "outside.png"), "link.png", "https://x.test/a.png"):
        with pytest.raises(BadPicture, match="must be a file in the lab's folder"):
            Picture(folder, source).read()
    with pytest.raises(BadPicture, match="too large"):
        Picture(folder, "large.png").read()


def test_pictures_of_a_zip_are_shown_and_cannot_run_scripts(client):
    lesson = (
        '---\nkind: explain\ntitle: Look\nhints: ["![A hint](hint.png)"]\n---\n![Two "Pods"](<./Bilder/Größe 1.svg>)\n'
    )
    drawing = unicodedata.normalize("NFD", "mine/bilder/GRÖßE 1.SVG")
    install(packed({"mine/lab.yaml": CARD, "mine/lesson.md": lesson, drawing: SVG, "mine/hint.png": PNG}), "mine.zip")
    try:
        learner = Learner(client)
        (url,) = re.findall(r'<img src="([^"]+)" alt="Two &quot;Pods&quot;">', learner.column())
        response = client.get(url)
        assert (response.content, response["Content-Type"]) == (SVG, "image/svg+xml")
        assert response["Content-Security-Policy"].startswith("sandbox; default-src 'none'")
        assert client.get(url, headers={"If-None-Match": response["ETag"]}).status_code == 304
        assert client.get(f"{url}0").status_code == 404
        assert client.get(re.findall(r'<img src="([^"]+)" alt="A hint">', learner.do("hint"))[0]).content == PNG
    finally:
        remove("mine")


WRONG_CARD = """title: Mine
minutes: soon
concepts: []
workers: -1
colour: red
---
apiVersion: v1
kind: ConfigMap
metadata: {name: Not_A_Name}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: fine}
dat: {}
"""
WRONG_LESSON = """---
kind: act
title: One
points: -1
layout: wide
wants:
  - that: objects.pots.size() == 1
    say: First.
  - that: now > 1.0
tip: none
setup: |
  > kill scheduler
  > kill schedular
---
Some <b>HTML</b>,
![](a.png) and
![A map](my map.png)

---
kind: dance
---
---
kind: explain
title: One
points: 1
fog: [nothing]
---
"""
ERRORS = [
    "lab.yaml:1: 'about' is missing",
    "lab.yaml:2: 'minutes' must be an integer",
    "lab.yaml:4: ",
    "lab.yaml:5: unknown field 'colour'",
    "lab.yaml:7: the API server rejects this object",
    "lab.yaml:14: ",
    "lesson.md:4: 'points' must be from 0",
    "lesson.md:5: 'layout' must be one of",
    "lesson.md:7: 'that': unknown resource 'pots'",
    "lesson.md:9: 'say' is missing",
    "lesson.md:10: unknown field 'tip'",
    "lesson.md:13: unknown target 'schedular'",
    "lesson.md:15: HTML is not supported",
    "lesson.md:16: the picture 'a.png' needs a description",
    "lesson.md:16: the picture 'a.png' is not in the lab's folder",
    "lesson.md:17: the name of the picture 'my map.png' has a space",
    "lesson.md:20: unknown kind 'dance'",
    "lesson.md:24: two steps have the title 'One'",
    "lesson.md:25: a step of the kind 'explain' earns no points",
    "lesson.md:26: 'fog' names 'nothing'",
]


def test_check_and_upload_report_all_errors_in_one_run(tmp_path):
    output = io.StringIO()
    with pytest.raises(CommandError):
        call_command("lab", "check", write_lab(tmp_path, WRONG_LESSON, WRONG_CARD), stdout=output)
    lines = output.getvalue().splitlines()
    assert len(lines) == len(ERRORS), output.getvalue()
    for line, start in zip(lines, ERRORS, strict=True):
        assert line.startswith(f"mine/{start}")
    with pytest.raises(BadPack) as caught:
        install(packed({"mine/lab.yaml": WRONG_CARD, "mine/lesson.md": WRONG_LESSON, "mine/a.exe": ""}), "mine.zip")
    assert "'mine/a.exe' is not a lab file" in caught.value.problems[0]
    assert list(caught.value.problems[1:]) == lines
