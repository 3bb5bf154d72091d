"""Labs, stage scripts and classes in German; and what is kept of them is the same in every language."""

from pathlib import Path

import pytest
from django.core.management import call_command
from django.core.management.base import CommandError
from django.test import Client
from django.urls import reverse

from core.lib.language import speaking
from core.models import LabRun
from core.teaching.authoring.uploads import BadPack, unpack
from core.teaching.classes.enrollment import roster
from core.teaching.demos.script_registry import SHIPPED, captions_of, demo_scripts, script_named
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import builtin_folders, lab_named
from core.teaching.exercise_format.loading.translatable import texts_of
from core.teaching.exercise_format.steps.build import Build, judged
from core.teaching.parsing.text import html
from core.teaching.parsing.translations import FILES, read_translations, updated
from tests.support.hostile.packs import CARD, LESSON, packed
from tests.support.lib.language.english import english_in, is_english
from tests.support.lib.language.english import texts_of as read
from tests.support.markup import compact
from tests.support.soak import in_soak
from tests.support.teaching.labs.column import column
from tools.docs.messages import OTHERS

TEXT = "Ask [[etcd/|it]] by `kubectl get pods`."
MINE = LESSON.replace("Text.", f"{TEXT}\n\n```\nkubectl get\n\nnodes\n```\nThe end.")


def german() -> Client:
    return Client(headers={"Accept-Language": "de"})


def catalogue(translation: str) -> str:
    return f'msgid "Hello"\nmsgstr "Hallo"\n\nmsgid "{TEXT}"\nmsgstr "{translation}"\n'


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "lab.yaml").write_text(CARD)
    (tmp_path / "lesson.md").write_text(MINE)
    return tmp_path


@pytest.mark.parametrize("code", OTHERS)
@pytest.mark.parametrize("home", [*builtin_folders(), SHIPPED], ids=lambda home: home.name)
def test_what_ships_is_translated_completely(home: Path, code: str) -> None:
    texts = captions_of(demo_scripts()) if home == SHIPPED else texts_of(read_lab(home))
    found = read_translations(home, texts)
    assert (found.problems, found.lacking[code]) == ([], 0)
    assert str(updated(home, code, texts)) == (home / FILES[code]).read_text(), "run `manage.py lab messages`"
    assert [text.translated({}) for text in texts] == [text.words for text in texts]
    with speaking("de"):
        page = "".join(html(found.say(text.words)) for text in texts if not text.is_program)
    assert list(filter(is_english, read(page))) == []


def test_check_looks_at_the_stage_scripts_too(capsys: pytest.CaptureFixture[str]) -> None:
    call_command("lab", "check", "scripts")
    assert capsys.readouterr().out == "shipped: OK, 29 demo scripts\n"


def test_what_is_not_translated_is_shown_in_the_labs_own_words(folder: Path) -> None:
    before = read_lab(folder)
    (folder / "de.po").write_text(catalogue("Frag [[etcd/|es]] mit `kubectl get pods`."))
    lab = read_lab(folder)
    text = lab.steps[0].text
    with speaking("de"):
        assert before.translations.say(text) == text
        assert lab.translations.say(text) == text.replace("Ask [[etcd/|it]] by", "Frag [[etcd/|es]] mit")
    assert (lab.translations.say(text), lab.edition) == (text, before.edition)


def test_translations_outlive_a_change_of_the_lab(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "de.po").write_text(catalogue("Frag [[etcd/|es]] mit `kubectl get pods`."))
    (folder / "lesson.md").write_text(MINE.replace("Hello", "Hi").replace(" by ", "\nby "))
    call_command("lab", "messages", str(folder), "de")
    call_command("lab", "check", str(folder))
    assert "OK, 1 steps; 4 left to translate in de.po" in capsys.readouterr().out
    assert '#~ msgstr "Hallo"' in (folder / "de.po").read_text()


WRONG = {
    "4: the [[marks]]": catalogue("[[apiserver/|es]] `kubectl get pods`"),
    "4: the code spans": catalogue("[[etcd/|es]] `kubectl delete pods`"),
    "4: the placeholders": catalogue(TEXT + " {wer}"),
    "4: the links": catalogue(TEXT + " [hier](https://example.org)"),
    "4: HTML is not": catalogue(TEXT + " <script>"),
    "4: this translation is more than": catalogue(TEXT * 9),
    "5: this is not a valid gettext": catalogue('"'),
    "1: this is not a valid gettext": str(SHIPPED / "de.po"),
    "1: the file is larger than": "#" * 300_000,
}


@pytest.mark.parametrize("told", WRONG)
def test_translation_that_does_not_fit_is_told_and_not_shown(
    folder: Path, told: str, capsys: pytest.CaptureFixture[str]
) -> None:
    (folder / "de.po").write_text(WRONG[told])
    with pytest.raises(CommandError):
        call_command("lab", "check", str(folder))
    assert f"/de.po:{told}" in capsys.readouterr().out
    lab = read_lab(folder)
    with speaking("de"):
        assert lab.translations.say(lab.steps[0].text) == lab.steps[0].text


def test_zip_brings_a_translation_only_if_it_fits(tmp_path: Path) -> None:
    files = {"mine/lab.yaml": CARD, "mine/lesson.md": MINE}
    (lab,) = unpack(packed({**files, "mine/de.po": catalogue("")}), tmp_path / "one")
    assert lab.translations.texts["de"]["Hello"] == "Hallo"
    with pytest.raises(BadPack, match=r"mine/de\.po:4: the \[\[marks"):
        unpack(packed({**files, "mine/de.po": catalogue("Nichts")}), tmp_path / "other")


@pytest.mark.parametrize(
    ("line", "english", "said"),
    [
        ("pass", "expected three Pods at the end", "keiner existiert: am Ende wurden drei Pods erwartet"),
        ("len(1)", "line 2: a number has no length", "Zeile 2: eine Zahl hat keine Länge"),
        ("len()", "takes 1 argument, not 0", "diese Funktion erwartet 1 Argument, bekommt aber 0"),
        ("api.get()", "takes 2 arguments, not 0", "diese Funktion erwartet 2 Argumente, bekommt aber 0"),
        ("int('{x}')", "'{x}' is not an integer", "'{x}' ist keine ganze Zahl"),
        ("1 +", "line 2: invalid syntax", "Zeile 2: Python meldet „invalid syntax“"),
    ],
)
def test_one_verdict_on_a_program_serves_both_languages(line: str, english: str, said: str) -> None:
    lab = lab_named("five-wanted")
    (step,) = (step for step in lab.steps if isinstance(step, Build))
    with speaking("de"):
        finding = judged(step.table, f"def reconcile(key, api):\n    {line}").findings[0]
        assert finding.say.endswith(english)
        assert lab.translations.say(finding.say).endswith(said)


@pytest.mark.django_db(transaction=True)
def test_showing_is_german() -> None:
    page = german().post(reverse("begin-script", args=["election"]), follow=True).text
    assert "<title>Leader-Wahl" in page
    assert english_in(page) == []


def test_caption_has_the_decimals_of_its_language() -> None:
    script = script_named("election")
    with speaking("de"):
        caption = script.acts[4].say({"silence": 1.5, "new": "etcd-1"}, script.translations)
    assert caption.startswith("Nach 1,5 Sekunden ohne Heartbeat hat etcd-1")


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("name", [in_soak("elections-and-terms"), in_soak("five-wanted"), "blind-drill"])
def test_desk_is_german_at_every_step(name: str) -> None:
    browser = german()
    desk = browser.post(f"/labs/{name}/").headers["Location"]
    for step in lab_named(name).steps:
        asked = getattr(getattr(step, "question", None), "answer", None)
        answer = getattr(step, "code", None) or " ".join(getattr(asked, "steps", ["2,5"]))
        for deed in ("hint", "answer", "on"):
            found = english_in(column(browser, desk, deed, answer))
            assert [text for text in found if not text.startswith("wähle eines")] == []  # of keys


@pytest.mark.soak
@pytest.mark.django_db(transaction=True)
def test_class_in_two_languages_is_one_class(client: Client) -> None:
    code, teacher, ada = roster.open_class(lab_named("why-three")).code, german(), german()
    for name, browser in (("Bob", Client()), ("Ada", ada)):
        desk = browser.post("/join/", {"code": code, "name": name}).headers["Location"]
        column(browser, desk, "on")
        column(browser, desk, "answer", "lost")
    assert [run.steps["One dies"]["given"] for run in LabRun.objects.all()] == ["lost", "lost"]
    assert (
        "auf 2 Cluster angewendet"
        in teacher.post(f"/class/{code}/do/fault", {"verb": "kill", "target": "scheduler"}, follow=True).text
    )
    teacher.post(f"/class/{code}/do/tell", {"step": "One dies", "shown": "truth"})

    console = teacher.get(f"/class/{code}/").text
    assert "<strong>2</strong> Er gelingt, aber" in compact(console)
    assert "2 von 2 haben geantwortet" in console
    assert "eine Lehrkraft hat die Sichtbarkeit der Umfrage „Was, wenn der Leader ausfällt?“ geändert" in console
    assert 'name="step" value="One dies"' in console
    assert "<strong>2</strong> It succeeds, but" in compact(client.get(f"/class/{code}/").text)
    for results in (f"/class/{code}/results.csv", f"/class/{code}/results.json"):
        assert teacher.get(results).text == client.get(results).text

    pages = [teacher.get(reverse(name)) for name in ("labs", "material", "classes", "login")]
    pages += [
        teacher.post(reverse("join")),
        teacher.post(reverse("material")),
        ada.get(reverse("me")),
        ada.get("/labs/"),
    ]
    assert english_in(console + "".join(page.text for page in pages)) == []
    assert "vor „Was, wenn der Leader ausfällt?“" in ada.get(desk.replace("/lab/", "/inspect/moments/")).text
    assert 'href="?lang=en"' in ada.get(desk).text
    ada.get(f"{desk}?lang=en")
    assert 'value="lost" checked required disabled>It succeeds' in compact(column(ada, desk))
