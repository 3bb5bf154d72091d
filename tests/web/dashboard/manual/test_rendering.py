"""Markdown becomes HTML that the Content Security Policy allows, and the search finds its sections."""

import pytest

from core.web.dashboard.manual.rendering import render_page
from core.web.dashboard.manual.search import search


def html(markdown: str, source: str = "docs/page.md") -> str:
    return render_page(markdown, source).html.strip().removeprefix("<p>").removesuffix("</p>")


@pytest.mark.parametrize(
    "markdown",
    [
        "<script>alert(1)</script>",
        "A <img src=x onerror=alert(1)> word",
        "<!-- a --><script>alert(1)</script>",
        "```\n<script>\n```",
        "# <script>",
    ],
)
def test_html_stays_text(markdown: str) -> None:
    rendered = html(markdown)
    assert "&lt;" in rendered
    assert "<script" not in rendered
    assert "<img" not in rendered


def test_a_comment_below_a_table_is_left_out() -> None:
    rendered = html("| a |\n|---|\n| b |\n<!-- end of rows -->\n")
    assert "end of rows" not in rendered
    assert rendered.count("<tr>") == 2


def test_a_table_has_no_inline_style_and_no_empty_header() -> None:
    rendered = html("| | Size |\n|---|--:|\n| a | 1 |")
    assert "style" not in rendered
    assert '<td></td>\n<th data-align="right">Size</th>' in rendered


def test_headings_have_the_anchors_of_github() -> None:
    page = render_page("# Why?\n## The `lab.yaml` file\n## Set-ups\n```\n# code\n```\n### Set-ups", "docs/page.md")
    assert [section.anchor for section in page.sections] == ["why", "the-labyaml-file", "set-ups", "set-ups-1"]


@pytest.mark.parametrize(
    ("markdown", "expected"),
    [
        ("[Labs](reference/labs.md#points)", '<a href="../reference/labs/#points">Labs</a>'),
        ("[here](#points)", '<a href="#points">here</a>'),
        ("[start](../README.md)", '<a href="../readme/">start</a>'),
        ("[all](decisions/index.md)", '<a href="../decisions/">all</a>'),
        ("[file](examples/guestbook.yaml)", '<a href="../examples/guestbook.yaml">file</a>'),
        ("[etcd](https://etcd.io/)", '<a href="https://etcd.io/" rel="external">etcd</a>'),
        ("[`step.py`](../core/kubernetes/etcd/raft/step.py)", "<code>core/kubernetes/etcd/raft/step.py</code>"),
        ("[Raft](../core/kubernetes/etcd/raft/step.py).", "Raft (<code>core/kubernetes/etcd/raft/step.py</code>)."),
        ("![A page](pictures/dashboard.png)", '<img src="../pictures/dashboard.png" alt="A page" />'),
        ("![A film](pictures/node-failure.gif)", '<a href="../pictures/node-failure.gif">A film</a>'),
        ("![A logo](https://etcd.io/a.png)", '<a href="https://etcd.io/a.png" rel="external">A logo</a>'),
        ("[run](javascript:alert(1))", "[run](javascript:alert(1))"),
    ],
)
def test_links_and_pictures(markdown: str, expected: str) -> None:
    assert html(markdown) == expected


PAGES = [
    render_page("# History\nThe quorum, the quorum.\n## Quorum\nOld.", "docs/history.md"),
    render_page("# etcd\n## Members\nA quorum has `<n>` votes.\n## Quorum\nA majority.", "docs/etcd.md"),
]


@pytest.mark.parametrize(
    ("query", "anchors"),
    [
        ("QUORUM", ["etcd/#quorum", "etcd/#members", "history/#quorum", "history/#history"]),
        ("votes quorum", ["etcd/#members"]),
        ("etcd majority", ["etcd/#quorum"]),
        ("etcd", ["etcd/#etcd"]),
        ("quorum zebra", []),
        (".*", []),
    ],
)
def test_search_needs_every_word_and_puts_headings_and_listed_pages_first(query: str, anchors: list[str]) -> None:
    results = search(query, PAGES, {"etcd/"})
    assert [f"{result.page.address}#{result.section.anchor}" for result in results] == anchors


def test_an_excerpt_marks_the_words_and_stays_text() -> None:
    (result,) = search("<n", PAGES, ())
    assert result.excerpt == "A quorum has <mark>&lt;n</mark>&gt; votes."


def test_an_excerpt_is_the_text_around_the_match() -> None:
    (result,) = search("needle", [render_page(f"# Hay\n{'hay ' * 200}needle {'hay ' * 200}", "docs/hay.md")], ())
    assert result.excerpt.startswith("… hay")
    assert result.excerpt.endswith("hay …")
    assert "<mark>needle</mark>" in result.excerpt
