"""Find matches concepts, and each one's place opens and shows it."""

import re
from dataclasses import replace
from functools import cache
from html import unescape

import pytest
from django.utils.html import strip_tags

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.lib.glossary import all_terms
from core.lib.kube.gateways import GATEWAYS, HTTP_ROUTES
from core.lib.kube.resources import REGISTRY
from core.lib.language import speaking
from core.web.dashboard.concepts.matching import matching_concepts, words_of
from core.web.dashboard.concepts.places import CANDIDATES, PLACEHOLDER, Place, manual_url, place_of
from core.web.dashboard.concepts.table import all_concepts, manual_rows
from core.web.dashboard.inspect.controller.facts import LOOPS
from core.web.dashboard.inspect.read_only_view import read_only_view
from core.web.dashboard.manual.pages import page_at
from core.web.dashboard.search import ConceptEntry, search
from tests.support.analysis.why.outlook import get
from tests.support.builders import make_pod
from tests.support.machine import ROOT
from tests.support.soak import in_soak
from tests.support.web.dashboard.demo import moment_of, working_world
from tests.support.world import World

on_a_cluster = pytest.mark.django_db(transaction=True)


def best(query: str) -> str:
    return next((match.concept.name for match in matching_concepts(query)), "")


def first_place(view: ClusterView, query: str) -> Place:
    results = search(view, query)
    assert results is not None
    first = results.rows[0]
    return first.place if isinstance(first, ConceptEntry) else Place(first.subject)


@pytest.mark.parametrize(
    ("query", "name"),
    [
        ("Garbage Collection", "garbage collector"),
        ("garbagecoll", "garbage collector"),
        ("leader-election", "leader election"),
        ("kube-scheduler", "scheduler"),
        ("cri", "CRI"),
        ("cgroups", "cgroup"),
        ("network policies", "NetworkPolicy"),
        ("node lifecycle controller", "node controller"),
        ("generic-garbage-collector", "garbagecollector controller"),
        ("two members tolerate no failure", "fault tolerance"),
        ("xq", ""),
        ("-", ""),
    ],
)
def test_ordinary_variants_find_their_concept(query: str, name: str):
    assert best(query) == name


@pytest.mark.parametrize(
    ("query", "name"),
    [("Zulassung", "admission controller"), ("hochverfuegbarkeit", "high availability"), ("quorum", "quorum")],
)
def test_a_german_page_also_has_the_german_names(query: str, name: str):
    with speaking("de"):
        assert best(query) == name


@pytest.mark.parametrize("code", ["en", "de"])
def test_every_term_and_controller_is_found_first_by_its_name(code: str):
    with speaking(code):
        assert [term.name for term in all_terms() if best(term.local_name) != term.name] == []
        for name in LOOPS:
            assert matching_concepts(f"{name} controller")[0].concept.places[-1] == f"controller/{name}"


def test_every_row_of_the_manual_has_a_concept_that_its_sentence_finds():
    page = (ROOT / "docs/reference/concepts.md").read_text()
    assert list(manual_rows()) == re.findall(r"^\| (\d\w*) \|", page, re.MULTILINE)
    assert sorted(number for concept in all_concepts() for number in concept.rows) == sorted(manual_rows())
    for number, row in manual_rows().items():
        assert any(number in match.concept.rows for match in matching_concepts(row.sentence)), row


def test_every_concept_has_a_section_of_the_manual_and_known_placeholders():
    for concept in all_concepts():
        path, _, anchor = manual_url(concept).partition("#")
        if path != "/glossary/":
            assert anchor in ("", *(section.anchor for section in page_at(path.removeprefix("/manual/")).sections))
        for name in PLACEHOLDER.findall(" ".join(concept.places)):
            assert name in (*CANDIDATES, *REGISTRY, GATEWAYS, HTTP_ROUTES), concept.name


@on_a_cluster
@pytest.mark.parametrize("layout", [in_soak("managed"), "kubeadm"])
def test_every_place_opens_and_shows_its_concept(layout: str):
    world = working_world(has_users=False, layout=layout)
    if layout == "managed":
        world.apply(ROOT / "docs/examples/concepts.yaml")
        world.run(10)
    view, problems = moment_of(world), []
    panel = cache(lambda subject: get(world, f"inspect/{subject}").text)
    for concept in all_concepts():
        place = place_of(view, concept)
        if place.url:
            continue
        html = re.sub(r'<p class="panel-terms">.*?</p>', "", panel(place.subject), flags=re.DOTALL)
        text = "".join(words_of(unescape(strip_tags(html))))
        if '<dl class="facts">' not in html and place.subject != "apply/":
            problems.append(f"{concept.name}: {place.subject} does not open")
        elif place.section and f'data-section="{place.section}"' not in html:
            problems.append(f"{concept.name}: {place.subject} lacks the section {place.section}")
        elif not any("".join(words_of(name)) in text for name in (*concept.names, *concept.shown_as)):
            problems.append(f"{concept.name}: {place.subject} does not show it")
    assert not problems, "\n".join(problems)


@on_a_cluster
def test_a_concept_comes_before_partial_names_and_after_an_objects_own_name():
    world = working_world(has_users=False)
    view = moment_of(world)
    assert first_place(view, "admission") == Place("apiserver/", "admission")
    assert first_place(view, "watch") == Place("apiserver/", "watchers")
    assert first_place(view, "raft") == Place(f"member/{view.status['etcd']['leader']}", "raft-log")
    assert first_place(view, "iptables") == Place("service/default/web", "iptables")
    assert first_place(view, "seccomp").section == "profiles"
    assert first_place(view, "garbage") == Place("controller/garbagecollector")
    assert first_place(view, "replication") == Place("controller/replication")
    assert first_place(view, "web") == Place("service/default/web")
    assert first_place(view, "NetworkPolicy") == Place(url="/glossary/#networkpolicy")
    assert first_place(view, "static pods") == Place(url="/manual/reference/nodes/#static-pods")
    world.create("pods", make_pod("raft").obj())
    assert first_place(moment_of(world), "Raft") == Place("pod/default/raft")


@on_a_cluster
def test_a_panel_that_is_closed_or_absent_gives_way_to_the_manual():
    world = working_world(has_users=False)
    view = moment_of(world)
    in_drill = replace(view, hidden={EXPLANATIONS: "hidden"})
    assert {place_of(in_drill, concept).subject for concept in all_concepts()} == {""}
    rows = [row | {"fog": "hidden"} if row["name"] == "apiserver" else row for row in view.status["components"]]
    assert first_place(replace(view, status=view.status | {"components": rows}), "admission").url
    assert first_place(view, "checkpoint").subject == "moments/"
    assert first_place(read_only_view(view), "checkpoint").url
    assert first_place(ClusterView.at(view.cluster, world.now - 1), "seccomp").url
    world.patch("nodes", "", "worker-2", {"spec": {"taints": [{"key": "slow", "effect": "NoSchedule"}]}})
    assert first_place(moment_of(world), "taint") == Place("node/worker-2", "taints")
    assert first_place(replace(moment_of(world), hidden={CAUSES: ""}), "taint") == Place("controller/node")
    bare = moment_of(World("bare", without=("cloud",)))
    assert first_place(bare, "cloud provider").url
    assert first_place(bare, "service controller").url


@on_a_cluster
def test_the_text_view_links_to_the_section_and_keeps_its_tables():
    page = get(working_world(has_users=False), "text/?q=seccomp").text
    assert re.search(r'href="/clusters/demo/\?section=profiles#container/default/web-', page)
    assert '#node/worker-1">worker-1</a></td>' in page
