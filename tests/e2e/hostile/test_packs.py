"""A zip of labs from a stranger: nothing of it is kept unless all is sound, and nothing lands outside of its folder."""

import io
import stat
import zipfile
from pathlib import Path

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from core.models import Cluster
from core.teaching.authoring import uploads
from core.teaching.authoring.uploads import BadPack, install, remove, unpack
from core.teaching.exercise_format.loading.registry import lab_catalog, uploads_folder
from tests.support.hostile.packs import CARD, LESSON, SOUND, packed


def linked(info: zipfile.ZipInfo) -> None:
    info.create_system = 3
    info.external_attr = (stat.S_IFLNK | 0o777) << 16


def with_lesson(text: str) -> dict[str, str | bytes]:
    return {**SOUND, "01-mine/lesson.md": text}


def with_card(text: str) -> dict[str, str | bytes]:
    return {**SOUND, "01-mine/lab.yaml": CARD + text}


COSTLY = "wants: [{say: All is alike., that: 'history.all(a, history == history)'}]\n"
LAUGHS = "\n".join(f"a{n}: &a{n} [{', '.join([f'*a{n - 1}'] * 9)}]" if n else "a0: &a0 [ha, ha]" for n in range(9))

HOSTILE: dict[str, tuple[io.BytesIO, str]] = {
    "no zip": (io.BytesIO(b"PK\3\4 nonsense"), "this is not a zip file"),
    "cut off": (io.BytesIO(packed(dict(SOUND)).getvalue()[:-40]), "this is not a zip file"),
    "a way up": (packed({**SOUND, "../../evil/lab.yaml": "x"}), "points outside the zip file"),
    "a way from the root": (packed({**SOUND, "/etc/lab.yaml": "x"}), "points outside the zip file"),
    "a way of another system": (packed({**SOUND, "a\\..\\..\\lab.yaml/lab.yaml": "x"}), "points outside the zip file"),
    "a link": (packed({"01-mine/lab.yaml": "/etc/passwd", "01-mine/lesson.md": LESSON}, linked), "is a link"),
    "a program": (packed({**SOUND, "01-mine/steps.py": "import os"}), "is not a lab file"),
    "a bomb": (packed({**SOUND, "01-mine/wrong-1.txt": b"\0" * 50_000_000}), "can be at most 256 KiB"),
    "many small bombs": (
        packed({**SOUND, **{f"01-mine/wrong-{n}.txt": b"\0" * 250_000 for n in range(20)}}),
        "at most 4096 KiB when unpacked",
    ),
    "a large zip": (io.BytesIO(b"PK" * 2_100_000), "can be at most 4096 KiB"),
    "many files": (packed({**SOUND, **{f"01-mine/{n}.txt": "" for n in range(300)}}), "at most 200 files"),
    "nothing": (packed({}), "contains no lab"),
    "an alias": (packed(with_card(f"{LAUGHS}\n")), "01-mine/lab.yaml:8: invalid or unsupported YAML"),
    "a tag": (
        packed(with_card("x: !!python/object/apply:os.system [ls]\n")),
        "01-mine/lab.yaml:8: invalid or unsupported YAML",
    ),
    "a bottomless list": (packed(with_card(f"x: {'[' * 50_000}")), "01-mine/lab.yaml:"),
    "HTML": (packed(with_lesson(f"{LESSON}\n<img src=x onerror=alert(1)>\n")), "01-mine/lesson.md:7: HTML is not"),
    "a link that runs": (
        packed(with_lesson(f"{LESSON}\n[x](javascript:alert(1))\n")),
        "01-mine/lesson.md:7: unsupported link",
    ),
    "a picture from elsewhere": (
        packed(with_lesson(f"{LESSON}\n![x](https://x.test/y.png)\n")),
        "must be a file in the lab's folder",
    ),
    "a lab that ships": (packed({f"why-three/{path[8:]}": text for path, text in SOUND.items()}), "named 'why-three'"),
    "a name that is no address": (
        packed({f"{'a' * 41}/{path[8:]}": text for path, text in SOUND.items()}),
        "lowercase",
    ),
    "an expression that compares everything with everything": (
        packed(with_lesson(LESSON.replace("explain", "act").replace("---\nText", f"{COSTLY}---\nText"))),
        "01-mine/lesson.md:4: this expression takes too long",
    ),
    "no UTF-8": (
        packed({**SOUND, "01-mine/lesson.md": "Grüße".encode("cp1252")}),
        "01-mine/lesson.md:1: the file is not UTF-8 text",
    ),
    "an object of no kind": (packed(with_card("---\nkind: Pot\napiVersion: v1\n")), "01-mine/lab.yaml:9: no matches"),
    "an object that is refused": (
        packed(with_card("---\nkind: ConfigMap\napiVersion: v1\nmetadata: {name: Not_A_Name}\n")),
        "01-mine/lab.yaml:9: the API server rejects this object",
    ),
}


@pytest.fixture(autouse=True)
def empty() -> None:
    remove("mine")


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("file", "says"), HOSTILE.values(), ids=HOSTILE)
def test_nothing_of_a_hostile_zip_is_kept(file: io.BytesIO, says: str) -> None:
    file.seek(0)
    with pytest.raises(BadPack) as caught:
        install(file, "mine.zip")
    assert says in str(caught.value)
    assert list(uploads_folder().iterdir()) == []
    assert not Cluster.objects.exists()


@pytest.mark.django_db(transaction=True)
def test_sound_labs_are_on_the_shelf_until_they_are_removed(client: Client) -> None:
    for files in (SOUND, {f"labs-2026/{path}": text for path, text in SOUND.items()}):  # again: it replaces the first
        file = SimpleUploadedFile("Mine.zip", packed({**files, "__MACOSX/._x": ""}).read())
        assert client.post("/own-labs/", {"labs": file}).status_code == 302
        assert lab_catalog().labs["mine"].title == "Mine"
    refused = client.post(
        "/own-labs/", {"labs": SimpleUploadedFile("mine.zip", packed(with_lesson("No step.")).read())}
    )
    assert refused.status_code == 400
    assert "mine" in lab_catalog().labs, "what was there before stays when the next is refused"
    assert client.post("/labs/mine/").headers["Location"] == "/clusters/mine/lab/"
    client.post("/own-labs/", {"remove": "mine"})
    assert "mine" not in lab_catalog().labs
    page = client.get("/clusters/mine/lab/")
    assert page.status_code == 404
    assert "Cannot find the lab" in page.content.decode()


def test_a_zip_that_lies_about_its_size_is_counted_as_it_comes(tmp_path: Path) -> None:
    file = packed({**SOUND, "01-mine/wrong-1.txt": b"\0" * (uploads.BYTES_MAX + 1)})
    with pytest.raises(BadPack):
        unpack(file, tmp_path / "here")
