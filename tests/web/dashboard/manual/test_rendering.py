"""Markdown becomes HTML that the Content Security Policy allows."""

import pytest

from core.web.dashboard.manual.rendering import render_page

pytestmark = pytest.mark.quick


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
