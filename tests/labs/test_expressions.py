"""An expression comes to the same in every process."""

import pytest

from core.labs.expressions import BadExpression, Expression


@pytest.mark.parametrize("text", ["roles.filter(m, roles[m] == 'follower')[0]", "parts.map(p, p)"])
def test_no_list_is_made_of_a_map(text):
    with pytest.raises(BadExpression, match="a map has no order"):
        Expression(text)


def test_the_first_follower_is_the_first_of_the_members():
    roles = {f"etcd-{number}": "follower" if number else "leader" for number in range(7)}
    first = Expression("members.filter(m, roles[m] == 'follower')[0]")
    assert first.of({"members": list(roles), "roles": roles}, lambda *_: []) == "etcd-1"
