import pytest

from core.kubernetes.apiserver.verbs.effectless import no_effect_warnings
from core.lib.kube.ingresses import ANNOTATION_PREFIX, INGRESS_CLASSES, INGRESSES, REWRITE_TARGET
from core.linux.network.ingress import Backend, Proxy, page
from core.linux.network.objects import ListedObjects
from core.linux.programs.http import Request
from tests.support.linux.network.ingresses import backend, ingress

pytestmark = pytest.mark.quick


def choose(ingresses, host, target, classes=(), is_tls=False):
    lists = {INGRESSES: ingresses, INGRESS_CLASSES: classes}
    proxy = Proxy(ListedObjects(lambda resource: lists.get(resource, ())))
    found = proxy.choose(Request("GET", target, [("Host", host)]), is_tls=is_tls)
    return f"{found.service.removeprefix('default/')} {found.target}" if isinstance(found, Backend) else found.status


SHOP = ingress(
    ("shop.test", "/cart/", "Prefix", "cart"),
    ("shop.test", "/cart/pay", "Prefix", "pay"),
    ("shop.test", "/cart/pay", "Exact", "exact"),
    ("*.shop.test", "/", "Prefix", "wild"),
    ("", "/any", "ImplementationSpecific", "any"),
)


@pytest.mark.parametrize(
    ("host", "target", "expected"),
    [
        ("shop.test", "/cart?x=1", "cart /cart?x=1"),
        ("SHOP.test:80", "/cart/1", "cart /cart/1"),
        ("shop.test", "/carton", 404),
        ("shop.test", "/cart/pay", "exact /cart/pay"),
        ("shop.test", "/cart/pay/now", "pay /cart/pay/now"),
        ("eu.shop.test", "/x", "wild /x"),
        ("a.eu.shop.test", "/x", 404),
        ("other.test", "/anything", "any /anything"),
        ("", "/", 400),
        ("shop.test", "/" * 9000, 414),
    ],
    ids=lambda value: str(value)[:20],
)
def test_host_and_path(host, target, expected):
    assert choose([SHOP], host, target) == expected


def test_the_default_backend_gets_the_rest():
    assert choose([SHOP, ingress(name="b", defaultBackend=backend("rest"))], "shop.test", "/x") == "rest /x"


@pytest.mark.parametrize(
    ("path", "rewrite", "target", "expected"),
    [
        ("/app", "/", "/app/x?y=1", "web /?y=1"),
        ("/app(/|$)(.*)", "/$2", "/app/a%20b", "web /a%20b"),
        ("/app(/|$)(.*)", "/$2", "/apple", 404),
        ("/(", "/", "/(", 404),
        ("/(a|a)+(a|aa)+\\1b", "/", "/" + "a" * 200, 500),
    ],
    ids=lambda value: str(value)[:20],
)
def test_rewrite_target(path, rewrite, target, expected):
    rewriting = ingress(("", path, "ImplementationSpecific", "web"), annotations={REWRITE_TARGET: rewrite})
    assert choose([rewriting], "h", target) == expected


def test_a_tls_host_redirects_plain_requests_unless_that_is_turned_off():
    rule, tls = ("h", "/", "Prefix", "web"), [{"hosts": ["h"], "secretName": "s"}]
    assert [choose([ingress(rule, tls=tls)], "h", "/", is_tls=each) for each in (False, True)] == [308, "web /"]
    assert (
        choose([ingress(rule, tls=tls, annotations={f"{ANNOTATION_PREFIX}ssl-redirect": "false"})], "h", "/") == "web /"
    )


@pytest.mark.parametrize(
    ("name", "controller", "expected"),
    [
        ("nginx", "", "web /"),
        ("nginx", "example.com/other", 404),
        ("x", "k8s.io/ingress-nginx", "web /"),
        ("x", "", 404),
    ],
)
def test_class(name, controller, expected):
    classes = [{"metadata": {"name": name}, "spec": {"controller": controller}}] if controller else []
    assert choose([ingress(("", "/", "Prefix", "web"), ingressClassName=name)], "h", "/", classes) == expected


def test_only_an_annotation_without_effect_draws_a_warning():
    (warning,) = no_effect_warnings(
        INGRESSES, ingress(annotations={REWRITE_TARGET: "/", f"{ANNOTATION_PREFIX}limit-rps": "5"}), None
    )
    assert warning.startswith("metadata.annotations[nginx.ingress.kubernetes.io/limit-rps] is stored but has no effect")


def test_a_timeout_is_worded_as_nginx_words_it():
    response = page(504)
    assert response.line == "HTTP/1.1 504 Gateway Time-out"
    assert "<h1>504 Gateway Time-out</h1>" in response.body
