"""A happening comes back from the wire as it was."""

import json

import pytest

from core.journal.events import DERIVED, JOURNALED, KINDS, RaftMessage, RoleChanged
from core.journal.events.base import JournalEvent
from tests.support.journal.examples import EXAMPLES

pytestmark = pytest.mark.quick


def test_every_kind_has_an_example_and_a_name_of_its_own() -> None:
    assert [type(example) for example in EXAMPLES] == list(JOURNALED)
    assert len({event.kind for event in JOURNALED + DERIVED}) == len(JOURNALED + DERIVED)


@pytest.mark.parametrize("happening", EXAMPLES, ids=lambda happening: happening.kind)
def test_a_happening_comes_back_from_the_wire_as_it_was(happening: JournalEvent) -> None:
    stored = json.dumps(happening.to_wire())
    assert KINDS[happening.kind].from_wire(json.loads(stored)) == happening


def test_who_did_it_is_one_of_its_fields() -> None:
    message = RaftMessage("MsgApp", from_="etcd-0", to="etcd-1", term=3)
    assert (message.who, message.to_wire()["from"]) == ("etcd-0", "etcd-0")


def test_what_has_no_value_does_not_travel() -> None:
    assert "leader" not in RoleChanged("etcd-1", "candidate", 2).to_wire()


def test_fields_of_another_version_are_left_out() -> None:
    told = {"member": "etcd-1", "role": "leader", "term": 2, "mood": "proud"}
    assert RoleChanged.from_wire(told) == RoleChanged("etcd-1", "leader", 2)
