"""The glossary: its source, the marks in lessons and panels, and its page."""

import io
import re

import pytest
from django.core.management import call_command
from django.core.management.base import CommandError
from django.template import Context, Template, TemplateSyntaxError

from core.lib.glossary import all_terms, find_term
from core.lib.glossary.terms import SOURCE
from core.lib.language import speaking
from core.management.commands import lab as lab_command
from core.teaching.exercise_format.loading.loader import read_steps
from core.teaching.parsing.fields import BadLab
from core.teaching.parsing.text import html
from core.web.dashboard.inspect.panel_terms import PANEL_TERMS
from core.web.dashboard.inspect.registry import PANELS
from tests.support.world import World

pytestmark = pytest.mark.quick

STEP = "---\nkind: explain\ntitle: Read\n---\n"


def test_every_name_belongs_to_one_term():
    assert len(re.findall(r"^\w.*:$", SOURCE.read_text(), re.MULTILINE)) == len(all_terms()), "a key is repeated"
    for term in all_terms():
        assert [find_term(name) for name in (term.name, *term.aliases)] == [term] * (1 + len(term.aliases))


def test_definitions_are_short_and_standard_terms_have_a_link():
    for term in all_terms():
        assert term.definition.endswith("."), term.name
        assert term.definition.count(". ") <= 1, term.name
        assert term.site in ({""} if term.is_simulator else {"kubernetes.io", "etcd.io"}), term.name


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("[[term:control loop]]", "control loop"),
        ("[[term:Control\nLoop]]", "Control Loop"),
        ("**[[term:control loop|<loops>]]**", "&lt;loops&gt;"),
        ("| a |\n|---|\n| [[term:control loop\\|loops]] |", "loops"),
    ],
)
def test_marked_term_links_to_its_entry_and_carries_its_definition(text, words):
    marked = html(text)
    assert 'href="/glossary/#control-loop"' in marked
    assert f'aria-description="{find_term("control loop").definition}">{words}</a>' in marked


def test_mark_in_code_is_left_alone():
    assert html("`[[term:nonsense]]`") == "<p><code>[[term:nonsense]]</code></p>\n"
    assert read_steps(STEP + "`[[term:nonsense]]`\n\n| a |\n|---|\n| [[term:Pod\\|Pods]] |")


def test_unknown_term_is_reported_with_its_line():
    with pytest.raises(BadLab, match=r"lesson\.md:7: the glossary has no term 'qorum'; did you mean 'quorum'"):
        read_steps(STEP + "First.\n\nA [[term:qorum]].")


def test_only_the_simulators_terms_change_their_name_in_german():
    with speaking("de"):
        assert 'data-term="quorum" aria-description="Mehr als die Hälfte' in html("[[term:majority|Mehrheit]]")
        assert 'data-term="Auswirkungsbericht (Begriff des Simulators)"' in html("[[term:impact report]]")


def test_template_tag_escapes_its_words_and_refuses_an_unknown_term():
    template = Template("{% glossary_term name words %}")
    assert template.render(Context({"name": "pod", "words": "<b>"})).endswith(">&lt;b&gt;</a>")
    with pytest.raises(TemplateSyntaxError, match="no term 'pot'"):
        template.render(Context({"name": "pot", "words": ""}))


@pytest.mark.django_db
def test_panels_list_their_terms(client):
    assert PANEL_TERMS.keys() <= PANELS.keys()
    assert [name for names in PANEL_TERMS.values() for name in names if not find_term(name)] == []
    cluster = World(workers=0).cluster
    assert 'href="/glossary/#quorum"' in client.get(f"/clusters/{cluster.name}/inspect/etcd/").text


@pytest.mark.django_db
def test_page_lists_every_term_and_is_linked_from_the_lab_catalog(client):
    page = client.get("/glossary/").text
    assert [term.name for term in all_terms() if page.count(f'id="{term.slug}"') != 1] == []
    assert 'href="/glossary/"' in client.get("/labs/").text


def test_only_a_shipped_lab_must_mention_its_concepts(tmp_path, monkeypatch):
    folder = tmp_path / "01-mine"
    folder.mkdir()
    card = "title: A\nabout: B\nminutes: 1\nconcepts: [control loop, pod, term, quorum]\n"
    (folder / "lab.yaml").write_text(card)
    (folder / "lesson.md").write_text(STEP + "A *control*\nloop determines [[term:quorum|how many]] [[term:Pod|Pods]].")
    call_command("lab", "check", str(folder), stdout=io.StringIO())

    monkeypatch.setattr(lab_command, "CATALOGUE", tmp_path)
    monkeypatch.setattr("core.teaching.authoring.checking.CATALOGUE", tmp_path)
    with pytest.raises(CommandError):
        call_command("lab", "check", "mine", stdout=(output := io.StringIO()))
    assert re.findall(r"the concept '(.*?)'", output.getvalue()) == ["term", "quorum"]
