"""A lab gives the same result however its files were saved and zipped."""

import io
import unicodedata
import zipfile
from dataclasses import replace
from pathlib import Path

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from core.teaching.authoring import uploads
from core.teaching.authoring.uploads import BadPack, install, remove, unpack
from core.teaching.demos.script import read_script
from core.teaching.demos.script_registry import SHIPPED
from core.teaching.exercise_format.loading.loader import read_lab, read_steps
from core.teaching.exercise_format.loading.registry import lab_catalog, lab_named, uploads_folder
from core.teaching.parsing.fields import BadLab
from tests.support.hostile.packs import CARD, LESSON, SOUND, packed
from tests.support.simulator.engine.files import SAVED, full_disk

OBJECT = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: one}\n"
FILES = {"lab.yaml": f"{CARD}---\n{OBJECT}", "lesson.md": LESSON, "de.po": 'msgid "Text."\nmsgstr "Grüße."\n'}


def write_lab(folder, files, save=str.encode):
    folder.mkdir(parents=True)
    for name, text in files.items():
        (folder / name).write_bytes(save(text))
    return folder


@pytest.fixture
def clean(tmp_path):
    return read_lab(write_lab(tmp_path / "clean" / "mine", FILES))


@pytest.mark.parametrize("save", SAVED.values(), ids=SAVED)
def test_encodings_and_line_ends_make_no_difference(tmp_path, clean, save):
    lab = read_lab(write_lab(tmp_path / "mine", FILES, save))
    assert lab == clean
    assert lab.translations.texts["de"]["Text."] == "Grüße."
    (tmp_path / "node.txt").write_bytes(save("\n\n" + (SHIPPED / "node.txt").read_text(encoding="utf-8")))
    assert [act.caption for act in read_script(tmp_path / "node.txt").acts] == [
        act.caption for act in read_script(SHIPPED / "node.txt").acts
    ]


@pytest.mark.parametrize("encoding", ["utf-16", "utf-16-le", "utf-32"])
@pytest.mark.parametrize("name", ["lab.yaml", "lesson.md"])
def test_a_file_in_another_encoding_is_named(tmp_path, name, encoding):
    folder = write_lab(tmp_path / "mine", FILES)
    (folder / name).write_text(FILES[name], encoding)
    with pytest.raises(BadLab, match=f"{name}:1: .*save it with the UTF-8 encoding"):
        read_lab(folder)


@pytest.mark.parametrize(
    "files",
    [
        {name: f"\n \n{text}" for name, text in FILES.items()},
        FILES | {"lab.yaml": f"# My lab\n---\n{CARD}--- # objects\n{OBJECT}"},
        FILES | {"lab.yaml": f"---\n{CARD}--- \n{OBJECT}---\n".replace("title: ", "title:\t")},
    ],
    ids=["blank first lines", "document start", "trailing spaces and tabs"],
)
def test_layout_makes_no_difference(tmp_path, clean, files):
    assert replace(read_lab(write_lab(tmp_path / "mine", files)), edition=clean.edition) == clean


def test_a_translation_matches_text_in_another_unicode_form(tmp_path):
    text = unicodedata.normalize("NFD", "Café.")
    files = FILES | {"lesson.md": LESSON.replace("Text.", text), "de.po": 'msgid "Café."\nmsgstr "Kaffee."\n'}
    assert read_lab(write_lab(tmp_path / "mine", files)).translations.texts["de"][text] == "Kaffee."


def test_a_misconception_names_its_step_in_another_unicode_form(tmp_path):
    title = unicodedata.normalize("NFD", "Café")
    card = CARD.replace("misconceptions: []", "misconceptions: [{belief: Wrong., step: Café}]")
    lab = read_lab(write_lab(tmp_path / "mine", {"lab.yaml": card, "lesson.md": LESSON.replace("Hello", title)}))
    assert lab.misconceptions[0].step == lab.steps[0].title == title


def test_a_folder_of_labs_may_have_names_in_any_case(tmp_path, settings, clean):
    write_lab(tmp_path / "own" / "01 Mine", {name.upper(): text for name, text in FILES.items()})
    settings.LABS = [tmp_path / "own"]
    assert lab_named("mine") == clean
    assert lab_named("mine").translations.texts["de"]["Text."] == "Grüße."


@pytest.mark.parametrize(
    "text",
    [
        "Above.\n\n---\n\nBelow.",
        "Above.\n\n---\n\nnote: between\n\n---\n\nBelow.",
        "A heading\n---\nBelow.\n\n---",
        "```yaml\nkind: Pod\n---\napiVersion: v1\nkind: Service\n---\nkind: Secret\n```",
    ],
    ids=["one rule", "two rules", "heading and final rule", "manifest"],
)
def test_a_rule_is_part_of_the_text(text):
    steps = read_steps(LESSON.replace("Text.", text) + LESSON.replace("Hello", "Next"))
    assert [(step.title, step.text) for step in steps] == [("Hello", text), ("Next", "Text.")]


@pytest.mark.parametrize(
    ("lesson", "message"),
    [
        (f"\n# Heading\n{LESSON}", "lesson.md:2: the file must start with a step's fields"),
        (f"{LESSON}---\nkind: explain\ntitle: Next\nText.\n", "lesson.md:6: the fields of this step must end"),
        (f"{LESSON}---\nkind: explian\ntitle: Next\n---\n", "lesson.md:7: unknown kind 'explian'"),
        (f"{LESSON}---\nknid: explain\ntitel: Next\n---\n", "lesson.md:7: 'kind' is missing"),
        (LESSON.replace("Hello", "2026-13-01"), "lesson.md:2: invalid or unsupported YAML"),
    ],
)
def test_a_mistake_in_a_step_is_not_taken_for_a_rule(lesson, message):
    with pytest.raises(BadLab, match=message):
        read_steps(lesson)


def inside(folder, separator="/"):
    return {f"{folder}{name}".replace("/", separator): text for name, text in FILES.items()}


ZIPS = {
    "top folder with a space": inside("My Labs/01-mine/"),
    "top folder of a second download": inside("labs (1)/01-mine/"),
    "top folder with a decomposed umlaut": inside(unicodedata.normalize("NFD", "Übungen/01-mine/")),
    "deeply nested": inside("Kurs/2026/研究/01-mine/"),
    "no folder": inside(""),
    "folder without Latin letters": inside("研究/"),
    "dot folder": inside("./mine/"),
    "backslashes": inside("labs/01-mine/", "\\") | {"labs\\": "", "labs\\01-mine\\": ""},
    "other case": {name.upper(): text for name, text in inside("01_mine/").items()},
    "Finder": inside("mine/") | dict.fromkeys(["__MACOSX/mine/._lab.yaml", "mine/._lab.yaml", "mine/.DS_Store"], ""),
    "Explorer": inside("mine/") | dict.fromkeys(["Thumbs.db", "mine/Thumbs.db", "mine/Desktop.ini"], ""),
    "editors": inside("mine/") | dict.fromkeys(["mine/lesson.md~", "mine/de.mo", "mine/.ssh", "mine/README.md"], ""),
    "repository": inside("x/mine/") | dict.fromkeys(["x/README.md", *(f"x/.git/{n}" for n in range(300))], ""),
}


@pytest.mark.parametrize("files", ZIPS.values(), ids=ZIPS)
def test_zips_give_the_same_lab(tmp_path, clean, files):
    assert unpack(packed(files), tmp_path / "mine") == [clean]
    assert sorted(path.name for path in (tmp_path / "mine").glob("*/*")) == sorted(FILES)


@pytest.mark.parametrize("form", ["NFC", "NFD"])
def test_a_name_in_utf8_without_the_flag_is_decoded(tmp_path, form):
    name = unicodedata.normalize(form, "Übung").encode()
    placeholder = b"Q" * len(name)
    file = packed(inside(f"{placeholder.decode()}/"))
    file = type(file)(file.getvalue().replace(placeholder, name))
    assert [lab.name for lab in unpack(file, tmp_path / "pack")] == ["ubung"]


def test_a_name_in_another_encoding_is_named(tmp_path):
    data = packed(inside("QQQQQ/")).getvalue().replace(b"QQQQQ", "Übung".encode("cp850"))
    with pytest.raises(BadPack, match=r"the name '\ufffdbung/lab\.yaml' is not UTF-8"):
        unpack(io.BytesIO(data), tmp_path / "pack")


@pytest.mark.django_db
def test_an_uploaded_zip_without_a_folder_names_its_lab(client):
    file = SimpleUploadedFile("Meine Übung.zip", packed(inside("")).read())
    try:
        assert client.post("/own-labs/", {"labs": file}).status_code == 302
        assert lab_named("meine-ubung").title == "Mine"
    finally:
        remove("meine-bung")


def compressed_with_bzip2(info):
    info.compress_type = zipfile.ZIP_BZIP2


@pytest.mark.parametrize(
    ("file", "message"),
    [
        (packed({**SOUND, "01-mine/big.txt": "x" * 300_000}), "'01-mine/big.txt' is too large; .* 256 KiB"),
        (packed({name: "" for n in range(21) for name in inside(f"lab-{n}/")}), "at most 20 labs"),
        (packed({**SOUND, f"01-mine/{'x' * 300}.txt": ""}), "the limit is 200 bytes"),
        (packed(inside(f"{'x' * 41}/")), "at most 40 lowercase"),
        (packed({**SOUND, "01-mine/LAB.YAML": CARD}), "occurs twice"),
        (packed({**SOUND, "other/lesson.md": LESSON}), "other/lab.yaml:1: this file is missing"),
        (packed({**SOUND, "C:\\labs\\lab.yaml": CARD}), "points outside the zip file"),
        (packed(SOUND, compressed_with_bzip2), "unsupported compression method"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_refusal_names_its_cause(tmp_path, file, message):
    with pytest.raises(BadPack, match=message):
        unpack(file, tmp_path / "mine")


@pytest.mark.django_db
@pytest.mark.parametrize("failing", ["write_bytes", "rename"])
def test_a_full_disk_keeps_the_labs_that_are_there(client, monkeypatch, failing):
    def rename(path, target, rename=Path.rename):
        return full_disk() if path.name == "mine" and path.parent != uploads_folder() else rename(path, target)

    monkeypatch.setattr(uploads, "try_out", lambda lab: None)
    install(packed(SOUND), "mine.zip")
    try:
        monkeypatch.setattr(Path, failing, rename if failing == "rename" else full_disk)
        newer = packed(SOUND | {"01-mine/lab.yaml": CARD.replace("Mine", "Newer")})
        response = client.post("/own-labs/", {"labs": SimpleUploadedFile("mine.zip", newer.read())})
        assert (response.status_code, "No space left on device" in response.text) == (503, True)
        assert [path.name for path in uploads_folder().iterdir()] == ["mine"]
        assert lab_catalog().labs["mine"].title == "Mine"
    finally:
        remove("mine")
