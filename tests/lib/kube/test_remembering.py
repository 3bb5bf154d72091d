"""What is remembered of clients' texts stays small: by number and by length."""

import pytest

from core.kubernetes.apiserver.http.negotiation import negotiate
from core.kubernetes.runtime.images import PullError, resolve
from core.kubernetes.runtime.references import BadReference, parse_reference
from core.kubernetes.scheduler import affinity, podinfo
from core.lib.apimachinery import formats
from core.lib.apimachinery.validation.pods import resources
from core.lib.kube import cron, names, nodeselectors, quantities, times
from core.lib.kube.remembering import remembered

pytestmark = pytest.mark.quick

LONG = "a" * 100_000
HUGE = f'{{"matchLabels":{{"app":"{LONG}"}}}}'.encode()


@pytest.mark.parametrize(
    ("ask", "given"),
    [
        (formats.dns_subdomain, (LONG,)),
        (formats.dns_label, (LONG,)),
        (formats.qualified_name, (LONG,)),
        (formats.label_value, (LONG,)),
        (formats.port_name, (LONG,)),
        (formats.ip_address, (LONG,)),
        (formats.env_name, (LONG,)),
        (resources.resource_name, (LONG,)),
        (resources.container_resource, (LONG,)),
        (cron.time_zone, (LONG,)),
        (times.is_timestamp, (LONG,)),
        (quantities._parsed, ("1" * 100_000,)),
        (names._hash, (LONG.encode(), None)),
        (nodeselectors._node_terms, (f'[{{"matchExpressions":[{{"key":"{LONG}","operator":"Exists"}}]}}]'.encode(),)),
        (affinity._compiled, (HUGE,)),
        (affinity._pod_affinity, (b'{"podAffinity":null,"podAntiAffinity":null}' + b" " * 100_000, "default")),
        (podinfo._template, (b'[[{"name":"c","image":"i"}],[],null,null]' + b" " * 100_000,)),
        (negotiate, ("application/json," + LONG,)),
    ],
    ids=lambda value: getattr(value, "__name__", ""),
)
def test_a_long_text_is_answered_and_not_kept(ask, given):
    before = ask.cache_info().currsize
    ask(*given)
    assert ask.cache_info().currsize == before


@pytest.mark.parametrize("ask", [parse_reference, resolve], ids=lambda ask: ask.__name__)
def test_a_long_image_name_is_refused_and_not_kept(ask):
    before = ask.cache_info().currsize
    with pytest.raises((BadReference, PullError)):
        ask(f"example.com/{LONG}:1")
    assert ask.cache_info().currsize == before


def test_a_short_text_is_asked_once():
    asked = []
    remember = remembered(2, 3)(asked.append)
    for text in ("abc", "abc", "abcd", "abcd"):
        remember(text)
    assert asked == ["abc", "abcd", "abcd"]
