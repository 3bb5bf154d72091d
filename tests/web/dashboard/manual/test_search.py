"""The manual's search answers questions, and accepts any text. It needs no database of the instance."""

import tomllib
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from core.web.dashboard.manual.pages import all_pages, search_index
from core.web.dashboard.manual.query import topics
from core.web.dashboard.manual.rendering import render_page
from core.web.dashboard.manual.search import SearchIndex
from tests.support.soak import in_soak

QUESTIONS = tomllib.loads(Path(__file__).with_name("questions.toml").read_text())
PAGES = {
    "docs/decisions/1.md": "# Quorum\nThe quorum, the quorum.",
    "docs/etcd.md": "# etcd\n## Members\nA quorum has `<n>` votes.\n## Quorum\nA majority.",
    "docs/other.md": f"# Other\nExport the diagram.\n## Dates\nThe due date.\n## Hay\n{'hay ' * 99}needle{' hay' * 99}",
}


@pytest.fixture(scope="module")
def index() -> SearchIndex:
    return SearchIndex([render_page(markdown, name) for name, markdown in PAGES.items()])


def found(index: SearchIndex, query: str, limit: int = 3) -> list[str]:
    results, _ = index.search(query, limit)
    return [f"{result.page.address}#{result.section.anchor}" for result in results]


def is_answered(question: str, answers: str) -> bool:
    sections = found(search_index(), question)
    pages = [section.partition("#")[0] for section in sections]
    return not {*sections, *pages}.isdisjoint(answers.split())


@pytest.mark.parametrize(("table", "share"), [("required", 1), in_soak("tuning", 0.8), in_soak("held_out", 0.7)])
def test_an_answer_is_among_the_first_three_results(table: str, share: float) -> None:
    questions = QUESTIONS[table]
    missed = [question for question, answers in questions.items() if not is_answered(question, answers)]
    print(f"{table}: missed {len(missed)} of {len(questions)}")
    assert len(questions) - len(missed) >= share * len(questions), missed


@pytest.mark.quick
def test_the_sections_of_topics_and_answers_exist() -> None:
    pages = {page.address for page in all_pages()}
    sections = {f"{page.address}#{section.anchor}" for page in all_pages() for section in page.sections}
    answers = {each for table in QUESTIONS.values() for answer in table.values() for each in answer.split()}
    assert topics().keys() - sections == set()
    assert answers - sections - pages == set()


@pytest.mark.parametrize(
    ("query", "sections"),
    [
        ("QUORUM", ["etcd/#quorum", "etcd/#members", "decisions/1/#quorum"]),
        ("Who is voting in the zoo?", ["etcd/#members"]),
        ("deadlines", ["other/#dates"]),
        ("diagramm", ["other/#other"]),
        ("diagr", ["other/#other"]),
        ("has", ["etcd/#members"]),
        ("port RAM", []),
        (".*", []),
    ],
)
def test_words_match_by_stem_synonym_or_spelling(index: SearchIndex, query: str, sections: list[str]) -> None:
    assert found(index, query) == sections


@pytest.mark.parametrize(
    "text",
    ['"', "NOT", "AND OR", "NEAR(", "title:", "-^*{", "\0", "\ud800", "\u19b0", "İ² 集群 🙂", "x" * 9000],
    ids=len,
)
def test_no_text_is_syntax(index: SearchIndex, text: str) -> None:
    assert found(index, text) == []
    assert found(index, f"needle {text}") == ["other/#hay"]


def test_decisions_and_release_notes_come_last() -> None:
    sections = found(search_index(), "postgresql", 1000)
    are_last = [section.startswith(("decisions/", "changelog/")) for section in sections]
    assert are_last == sorted(are_last)
    assert set(are_last) == {False, True}


def test_threads_share_the_index() -> None:
    questions = list(QUESTIONS["required"])
    expected = [found(search_index(), question) for question in questions]
    with ThreadPoolExecutor(8) as pool:
        assert list(pool.map(lambda question: found(search_index(), question), questions)) == expected


def test_an_excerpt_marks_the_words_and_stays_text(index: SearchIndex) -> None:
    (result,), _ = index.search("<n vote", 3)
    assert result.excerpt == "A quorum has &lt;<mark>n&gt; votes</mark>."


def test_an_excerpt_is_the_text_around_the_match(index: SearchIndex) -> None:
    (result,), _ = index.search("needle", 3)
    assert result.excerpt.startswith("… hay")
    assert result.excerpt.endswith("hay …")
    assert "<mark>needle</mark>" in result.excerpt
