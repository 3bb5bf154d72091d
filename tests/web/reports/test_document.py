"""The wording of a report, comparisons, and the HTML file."""

import re
from dataclasses import replace
from html import unescape

import pytest

from core.analysis.resilience import comparison, presentation
from core.analysis.resilience.faults.registry import FAULTS
from core.analysis.resilience.results import (
    Advice,
    Assumption,
    Figures,
    Incident,
    Options,
    Report,
    Row,
    TimelineEntry,
    Verdict,
)
from core.lib.language import speaking
from core.teaching.exercise_format.loading.registry import lab_named
from core.web.reports.document import html
from core.web.reports.table import LABS, Column, context_of
from tests.support.web.reports.samples import (
    DETECTION,
    NODE,
    ONE_REPLICA,
    QUORUM,
    SINGLE,
    SPIKE,
    THREE_REPLICAS,
    WITH_FINDINGS,
)


def texts_of(page):
    return {unescape(text).strip() for text in re.split("<[^>]*>", page)}


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, "Service web survives 1 of 2 faults"),
        ({"services": ("a/b", "a/c")}, "The application survives 1 of 2 faults"),
        ({"untested": (Assumption("db"),)}, "The tested part survives 1 of 2 faults"),
        ({"rows": (replace(QUORUM, verdict=Verdict.BLOCKED),)}, "Service web survives 0 of 1 fault "),
        ({"rows": (SPIKE,)}, "No fault could be judged"),
        ({"rows": (), "start_incident": Incident("")}, "The application does not start"),
    ],
)
def test_the_headline_counts_only_what_was_judged(changes, expected):
    assert presentation.headline(replace(ONE_REPLICA, **changes)).startswith(expected)


@pytest.mark.parametrize(
    ("figures", "expected"),
    [
        (Figures(9, 9, 5, 5, 1.0), "all requests fail"),
        (Figures(9, 3, 5, None, 1 / 3), "33 % of requests fail"),
        (Figures(9000, 1, 5, 5, 0.001), "< 1 % of requests fail"),
        (Figures(9, 9, 5, None, 1.0, is_ongoing=True), "does not recover"),
    ],
)
def test_a_cell_describes_the_outage(figures, expected):
    assert presentation.cell(replace(NODE, figures=figures)) == (
        "no end" if figures.is_ongoing else "5 s",
        expected,
        "bad",
    )


def test_a_comparison_has_the_rows_of_both_runs_and_only_the_changed_fields():
    texts = texts_of(html(THREE_REPLICAS, ONE_REPLICA))
    assert {"350 s", "45 s", "Traffic triples", "not run", "1 field changed", "replicas"} <= texts
    later = replace(ONE_REPLICA, options=Options(rate=10), digest=ONE_REPLICA.digest | {"budget": {"min": "1"}})
    assert comparison.changed_fields(ONE_REPLICA, later) == [("budget", "min", None, "1")]
    assert comparison.changed_options(ONE_REPLICA, later) == [("", "rate", "50", "10")]


@pytest.mark.parametrize(
    ("changes", "gap"),
    [
        ({"rows": (NODE, SPIKE)}, "Not judged: spike."),
        ({"extra_rows": (SPIKE,)}, "Not judged: spike."),
        ({"rows": (replace(NODE, unjudged=("cut short",)),)}, "Could be worse: node."),
        ({"untested": (Assumption("db"),)}, "1 part of the input is untested."),
        ({"options": Options(faults=("node",))}, "Selected faults: node."),
    ],
)
def test_a_report_without_findings_names_its_gaps(changes, gap):
    sound = replace(THREE_REPLICAS, findings=(DETECTION,))
    assert presentation.headline(sound) == "No avoidable finding"
    assert presentation.headline(replace(sound, **changes)) == "No avoidable finding in what was tested and judged"
    assert presentation.conditions(replace(sound, **changes)).endswith(gap)


@pytest.mark.quick
def test_a_comparison_lists_the_findings_that_are_gone_or_new():
    later = replace(THREE_REPLICAS, findings=(replace(SINGLE, line=9), replace(SINGLE, weakness="a", text="No hook.")))
    assert presentation.changed_findings(WITH_FINDINGS, later) == [
        "Only in the earlier run: db is pinned. Only one of the runs judged its fault.",
        "Gone: web is not spread.",
        "New: No hook.",
    ]
    assert presentation.changed_findings(ONE_REPLICA, later) == []


@pytest.mark.parametrize(
    ("changes", "label"),
    [
        ({}, "Gone"),
        ({"extra_rows": (Row("worst-node", "", Verdict.NOT_JUDGED),)}, "Only in the earlier run"),
        ({"untested": (Assumption("web is a template."),)}, "Only in the earlier run"),
        ({"options": Options(services=("api",))}, "Only in the earlier run"),
    ],
)
def test_a_finding_is_gone_only_if_the_later_run_could_have_shown_it(changes, label):
    earlier = replace(ONE_REPLICA, findings=(replace(SINGLE, faults=("worst-node",)),))
    (text,) = presentation.changed_findings(earlier, replace(earlier, findings=(), **changes))
    assert text.startswith(f"{label}: ")
    assert text.endswith(SINGLE.text) == (label == "Gone")


def test_the_file_has_the_findings_then_each_patch_once_and_then_the_faults():
    page = html(WITH_FINDINGS)
    texts = ["db is pinned.", "web.yaml:6:", "outage, worst placement", "A third fails", "+  replicas: 3"]
    texts += ["does not recover", "only if they lose data", "All nodes are drained"]
    assert sorted(texts, key=page.index) == texts
    assert page.count("+  replicas: 3") == 1


def test_an_endless_outage_opens_first_and_has_the_longest_bar_and_no_length():
    context = context_of(Column(1, WITH_FINDINGS))
    node, endless, *_ = context["results"]
    assert context["worst"] is endless
    assert endless.bar > node.bar
    assert "300 s" not in html(WITH_FINDINGS)


def test_one_reason_spans_both_runs():
    assert html(ONE_REPLICA, ONE_REPLICA).count('colspan="2"') == 1


def test_the_file_loads_nothing_and_links_only_to_itself():
    page = html(WITH_FINDINGS, ONE_REPLICA)
    assert not re.search(r"<script|<form|src=|url\(|@import", page)
    targets = {f"#{name}" for name in re.findall(r' id="([^"]+)"', page)}
    assert set(re.findall(r'href="([^"]*)"', page)) - targets == {"data:,"}


def test_text_stays_text():
    text = '"><marquee>{name}%s'
    incident = Incident(text, text, (text,), (TimelineEntry(0, text),))
    figures = {text: Figures(), "other": Figures()}
    advice = Advice(text, text, text, 1, text, Figures(), Figures())
    row = Row(text, text, Verdict.FAILED, text, text, text, (text,), (text,), Figures(), figures, figures, incident)
    rows = tuple(replace(row, fault=text + verdict, verdict=verdict, advice=(advice,)) for verdict in Verdict)
    notes = (Assumption(text, text, 1),)
    report = Report(Options(), (text,), rows, notes, notes, digest={text: {text: text}})
    finding = replace(SINGLE, workload=text, file=text, text=text, cost=text, outcome=text, advice=advice)
    with_findings = html(replace(report, findings=(finding,)), WITH_FINDINGS)
    for page in (html(report, ONE_REPLICA), with_findings, html(Report(Options(), start_incident=incident))):
        assert "<marquee" not in page
        assert text in texts_of(page)


def test_german():
    with speaking("de"):
        assert {"17.469", "Resilienzbericht"} <= texts_of(html(ONE_REPLICA))


def test_linked_labs_exist():
    assert LABS.keys() <= {fault.key for fault in FAULTS}
    assert [lab_named(name).name for name in LABS.values()] == list(LABS.values())
