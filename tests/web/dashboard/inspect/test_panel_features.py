"""A panel opens only if the instance has its feature."""

import pytest

from core.web.common.access.rights import Permission
from core.web.dashboard.inspect.panel_access import why_not

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("kind", ["sharing", "workers"])
def test_a_panel_without_its_feature_says_what_it_needs(settings, kind):
    assert why_not(kind, frozenset(Permission)) == ""
    settings.FEATURES = frozenset()
    assert why_not(kind, frozenset(Permission)) == "this panel needs an installation of cluster-viz"
