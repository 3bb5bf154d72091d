"""The annotations of ingress-nginx, as a client in a Pod sees them."""

import pytest

from core.kubernetes.apiserver.verbs.effectless import no_effect_warnings
from core.lib.kube.ingresses import ANNOTATION_PREFIX, INGRESS_CLASSES, INGRESSES
from core.linux.kernel.load.branches import branches
from core.linux.programs.http import Request
from tests.support.linux.network.connections import sh
from tests.support.linux.programs.addons.annotations import EXTERNAL, annotated, curl
from tests.support.linux.programs.addons.cluster import kubectl, with_backends
from tests.support.world import played_once

pytestmark = pytest.mark.django_db(transaction=True)

BASIC = "auth-type=basic auth-secret=users auth-realm=Shop"


@pytest.fixture
@played_once
def world():
    world = with_backends()
    users = {"auth": "ada:{SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M=\nbob:$2y$05$x\n", "eve": "{PLAIN}test"}
    world.create("secrets", {"metadata": {"namespace": "default", "name": "users"}, "stringData": users})
    return world


def check(world, rows, service="main", name="main"):
    for words, options, expected in rows:
        world.create(INGRESSES, annotated(words, service, name))
        assert expected in curl(world, options), (words, options)
        world.api("delete", INGRESSES, "default", name)


def test_body_size(world):
    kubectl(world, "run sink --image=example.com/sink --port=80 --expose")
    world.run(5)
    sh(world, "head -c 1500000 /dev/zero > /tmp/body")
    large = "--data-binary @/tmp/body"
    rows = [
        ("proxy-body-size=2m", large, "200 OK"),
        ("proxy-body-size=0", large, "200 OK"),
        ("", large, "413 Request"),
        ("proxy-body-size=2MB", large, "413 Request"),
        ("proxy-body-size=3", "-d abc", "200 OK"),
        ("proxy-body-size=3", "-d abcd", "413 Request"),
        ("proxy-body-size=1g", "-H 'Content-Length: 9000000' -d a", "cluster-viz: a request must be smaller"),
    ]
    check(world, rows, "sink")


def test_basic_authentication(world):
    rows = [
        (BASIC, "", 'WWW-Authenticate: Basic realm="Shop"'),
        (BASIC, "-u ada:wrong", "401 Unauthorized"),
        (BASIC, "-u ada:test", "200 OK"),
        (BASIC, "-u bob:test", "cluster-viz: this password hash"),
        (f"{BASIC} auth-secret-type=auth-map", "-u eve:test", "200 OK"),
        (f"{BASIC} auth-secret=missing", "-u ada:test", "503 Service"),
        (f"{BASIC} auth-type=Basics", "", "503 Service"),
        ("auth-tls-secret=default/ca", "", "cluster-viz: client certificates"),
        ("auth-tls-secret=default/ca auth-tls-verify-client=true", "", "cluster-viz: client certificates"),
    ]
    check(world, rows)


def test_external_authentication(world):
    rows = [
        (EXTERNAL, "", "401 Unauthorized"),
        (EXTERNAL, "-H 'Token: a'", "\nmain\nGET / "),
        (f"{EXTERNAL} auth-response-headers=X-User", "-H 'Token: a' -H 'X-User: root'", "Token: a\r\nX-User: ada"),
        (f"{EXTERNAL} auth-signin=http://$host/login", "", "Location: http://shop.test/login?rd=http://shop.test%2F"),
        (EXTERNAL.replace("next", "gone"), "-H 'Token: a'", "500 Internal"),
        ("auth-url=https://login.example.com/", "", "cluster-viz: auth-url"),
    ]
    check(world, rows)


def test_source_ranges(world):
    rows = [
        ("whitelist-source-range=192.0.2.0/24", "-H 'X-Forwarded-For: 192.0.2.1'", "403 Forbidden"),
        ("allowlist-source-range=::1,10.244.0.0/16", "", "200 OK"),
        ("denylist-source-range=10.244.0.0/16", "", "403 Forbidden"),
        ("denylist-source-range=10.244.0.0/99", "", "503 Service"),
        (f"{BASIC} allowlist-source-range=10.244.0.0/16", "", "401 Unauthorized"),
        (f"{BASIC} allowlist-source-range=10.244.0.0/16 satisfy=any", "", "200 OK"),
        (f"{BASIC} allowlist-source-range=192.0.2.1 satisfy=any", "", "401 Unauthorized"),
    ]
    check(world, rows)


def test_a_malformed_range_in_the_configmap_admits_no_client(world, monkeypatch):
    for ranges, expected in (("192.0.2.0/24,", "403 Forbidden"), ("192.0.2.0/99", "503 Service"), ("", "200 OK")):
        monkeypatch.setattr("core.linux.network.ingress.Proxy.config", {"whitelist-source-range": ranges})
        check(world, [("", "", expected)])


def test_redirects_and_headers(world):
    rows = [
        ("app-root=/app", "", "Location: http://shop.test/app"),
        ("permanent-redirect=https://new.test$request_uri", "", "Location: https://new.test/\r"),
        ("force-ssl-redirect=true", "", "308 Permanent"),
        ("upstream-vhost=inner", "", "Host: inner"),
        ("enable-cors=true", "-X OPTIONS", "204 No Content"),
        (
            "enable-cors=true cors-allow-origin=http://*.a.test",
            "-H 'Origin: http://x.a.test'",
            "Allow-Origin: http://x",
        ),
    ]
    check(world, rows)


def test_a_canary_is_chosen_by_header_then_cookie_then_weight(world):
    check(world, [("canary=true canary-weight=100", "", "404 Not Found")], "next", "canary")
    world.create(INGRESSES, annotated(""))
    base = "canary=true canary-by-header=Beta canary-by-cookie=beta"
    rows = [
        (base, "", "\nmain\n"),
        (base, "-H 'Beta: always' -b beta=never", "\nnext\n"),
        (base, "-H 'Beta: other' -b 'a=b; beta=always'", "\nnext\n"),
        (f"{base} canary-weight=100", "-b beta=never", "\nmain\n"),
        (f"{base} canary-by-header-value=yes", "-H 'Beta: always'", "\nmain\n"),
        (f"{base} canary-by-header-value=yes", "-H 'Beta: yes'", "\nnext\n"),
        (f"{base} canary-by-header-pattern=e.$", "-H 'Beta: yes'", "\nnext\n"),
    ]
    check(world, rows, "next", "canary")
    check(world, [("canary=true canary-weight=100", "", "\nmain\n")], "no-endpoints", "canary")


def test_a_canary_gets_its_weight_and_a_session_stays_on_its_side(world):
    world.create(INGRESSES, annotated("affinity=cookie"))
    world.create(INGRESSES, annotated("canary=true canary-weight=30", "next", "canary"))
    response, proxy = curl(world), world.host.network.servers.proxy

    def shares(cookie):
        request = Request(headers=[("Host", "shop.test"), ("Cookie", cookie)])
        return branches(lambda draw: proxy.choose(request, is_tls=False, draw=draw).service, 10)

    assert shares("") == pytest.approx({"default/main": 0.7, "default/next": 0.3})
    served_by = response.partition("\r\n\r\n")[2].split()[0]
    assert shares(response.partition("Set-Cookie: ")[2]) == {f"default/{served_by}": 1}


def test_an_invalid_value_draws_a_warning():
    warnings = no_effect_warnings(INGRESSES, annotated("canary=true canary-weight=30%"), None)
    assert warnings == [f"annotation {ANNOTATION_PREFIX}canary-weight contains invalid value"]


def test_the_class_of_another_controller_draws_a_warning(world):
    world.create(
        INGRESS_CLASSES, {"metadata": {"name": "other"}, "spec": {"controller": "traefik.io/ingress-controller"}}
    )
    assert "only ingress-nginx is simulated" in kubectl(world, "create ingress a --class=other --rule=a/=main:80")
    assert "Warning" not in kubectl(world, "create ingress b --class=nginx --rule=a/=main:80")
