"""The scheduler's cache of the selectors that find a Pod's siblings."""

from types import SimpleNamespace

import pytest

from core.kubernetes.scheduler.default_selector import REMEMBERED_MAX, DefaultSelector

pytestmark = pytest.mark.quick


def test_cache_is_bounded_when_every_pod_has_a_new_owner():
    siblings = DefaultSelector({"services": SimpleNamespace(by_index=lambda index, namespace: [])})
    for number in range(2 * REMEMBERED_MAX + 1):
        owner = {"kind": "Job", "name": f"job-{number}", "uid": f"u{number}", "controller": True}
        pod = SimpleNamespace(namespace="default", labels={}, pod={"metadata": {"ownerReferences": [owner]}})
        assert siblings(pod) is None
    assert 0 < len(siblings._known) <= REMEMBERED_MAX
