"""The shortcut for the endpoints of Pods skips only endpoints that are valid."""

from itertools import product

import pytest

from core.lib.apimachinery.validation import endpoints

pytestmark = pytest.mark.quick


def test_the_shortcut_reports_the_causes_of_the_full_check(monkeypatch):
    addresses = [[], ["10.0.0.1"], ["10.0.0.256"], ["127.0.0.1"], ["::1"], ["10.0.0.1", "x"]]
    others = [{}, {"nodeName": "n"}, {"nodeName": "N"}, {"nodeName": "n", "hostname": "-"}]
    slices = [
        {"addressType": kind, "endpoints": [{"addresses": listed} | more]}
        for kind, listed, more in product(endpoints.ADDRESS_TYPES, addresses, others)
    ]
    causes = [list(endpoints.endpointslice(one)) for one in slices]
    monkeypatch.setattr(endpoints, "_is_plain", lambda endpoint: False)
    assert causes == [list(endpoints.endpointslice(one)) for one in slices]
