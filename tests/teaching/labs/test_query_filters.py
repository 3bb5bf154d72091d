"""An expression is given only what it can be about, and comes to the same."""

from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.journal.events import Relisted
from core.simulator.faults import act
from core.teaching.expressions.cel_context import CelContext, mark
from core.teaching.expressions.compiling import Expression, NotYet
from core.teaching.expressions.query_filters import filters_of, passes
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

SIEVES = {
    "journal.exists(e, e.kind == 'request' && e.code == 409)": [{"kind": "request", "code": 409}],
    "journal.filter(e, (e.a == 1 || e.a == 2) && e.kind == 'x')[0].b == 3 || true": [{"kind": "x"}],
    "journal.exists(e, e.kind == 'x') && journal.size() > 3": [{"kind": "x"}, {}],
    "journal.exists(e, e.kind == 'x' && journal.exists(f, e.a == 1))": [{"kind": "x"}, {}],
    "journal.exists(e, e.kind == 'x' || e.kind == 'y')": [{}],
    "journal.exists(e, e.kind == 'x' && e.a == 1 ? false : true)": [{}],
    "journal.exists(e, e.kind == 'x' + 'y' && e.at == 1.5)": [{}],
    "journal.all(e, e.kind == 'x')": [{}],
    r"journal.exists(e, e.kind == '\x78')": [{"kind": "x"}],
    "[[1]].exists(journal, journal.size() > 0)": [],
    "journal.exists(e, [1].exists(e, e == 1) && (e.kind == 'x' && true)) // journal": [{"kind": "x"}],
    "history.exists(h, h.name == 'journal')": [],
}


@pytest.mark.parametrize(("text", "filters"), SIEVES.items())
def test_what_an_expression_is_about(text, filters):
    assert filters_of(text, "journal") == filters


JOINTS = ("{} && {}", "{} || {}", "({}) && !({})", "({} ? false : {})", "{} && journal.exists(e, {})")
CONDITIONS = st.recursive(
    st.sampled_from(("e.kind == 'x'", "e.kind == 'y'", "e.kind != 'x'", "e.a == 1", "e.a > 1")),
    lambda inner: st.builds(str.format, st.sampled_from(JOINTS), inner, inner),
    max_leaves=4,
)
ENTRIES = st.fixed_dictionaries({"kind": st.sampled_from("xyz")}, optional={"a": st.integers(1, 2)})


@given(st.sampled_from(("exists", "exists_one", "filter", "all", "map")), CONDITIONS, st.lists(ENTRIES, max_size=5))
def test_what_is_left_out_makes_no_difference(macro, condition, journal):
    expression = Expression(f"journal.{macro}(e, {condition})")

    def answer(entries):
        with suppress(NotYet):
            return expression.of({"journal": entries}, lambda *_: [])

    assert answer([one for one in journal if passes(one, expression.filters["journal"])]) == answer(journal)


@pytest.mark.django_db(transaction=True)
def test_who_thinks_for_long_can_still_pass():
    world = World(workers=0)
    began = mark(moment_of(world))
    for _ in range(110):
        with world.host.server.group.transaction() as transaction:
            for _ in range(100):
                transaction.record(Relisted("nodes", 1, 0))
    act(world.cluster, "kill", "etcd-0", now=world.clock.now)
    killed = Expression("journal.exists(e, e.kind == 'fault' && e.verb == 'kill')")
    assert CelContext(moment_of(world), began).ask(killed) is True
