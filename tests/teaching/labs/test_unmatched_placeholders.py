"""A placeholder that matches nothing is an error of the script, not an internal one."""

from types import SimpleNamespace

import pytest

from core.teaching.scripts.placeholders import NAMES, with_names

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("name", NAMES)
def test_a_placeholder_without_a_match_is_named(name):
    status = {"etcd": {"members": [], "leader": None}, "faults": []}
    view = SimpleNamespace(status=status, objects=SimpleNamespace(all=lambda *_: []))
    with pytest.raises(ValueError, match=f"nothing in the cluster matches {name}"):
        with_names(f"kill {name}", lambda: view)
