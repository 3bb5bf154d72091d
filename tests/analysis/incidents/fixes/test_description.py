"""The diff of a fix shows what changes, but no value of a Secret."""

import pytest

from core.analysis.incidents.fixes.description import fix_of
from core.analysis.incidents.fixes.model import Edit, Operation, Verb
from core.lib.confidential import MASK

pytestmark = pytest.mark.quick


def test_the_diff_of_a_secret_shows_only_its_type():
    before = {"kind": "Secret", "metadata": {"name": "a"}, "type": "Opaque", "data": {"type": "b2xk"}}
    edit = Edit("secrets", "default", "a", before, before | {"type": "kubernetes.io/tls", "data": {"type": "bmV3"}})
    fix = fix_of([edit], [Operation(Verb.REPLACE, edit, edit.after)], "", ())
    assert set(fix.diff[0].rows) == {("type", "Opaque", "kubernetes.io/tls"), ("data.type", MASK, MASK)}
    assert not fix.commands
