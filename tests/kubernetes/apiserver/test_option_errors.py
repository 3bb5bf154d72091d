"""A write with several invalid options gets all errors, in the order of Kubernetes 1.34."""

import pytest

from core.kubernetes.apiserver.processing.options import check
from core.lib.kube.errors import Invalid
from core.lib.kube.requests import Request

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("verb", "options"),
    [
        ("patch", {"force": True, "fieldManager": "m" * 200, "dryRun": "x", "fieldValidation": "y"}),
        ("delete", {"propagationPolicy": "y", "dryRun": "x"}),
    ],
)
def test_every_invalid_option_is_reported(verb, options):
    with pytest.raises(Invalid) as caught:
        check(Request(verb, "services", "default", "web", options=options))
    assert [cause["field"] for cause in caught.value.details["causes"]] == list(options)
