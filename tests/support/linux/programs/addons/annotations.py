"""Builds Ingresses with ingress-nginx annotations, and sends requests to the controller."""

from core.lib.kube.ingresses import ANNOTATION_PREFIX, CONTROLLER_ADDRESS
from tests.support.linux.network.connections import sh
from tests.support.linux.network.ingresses import ingress

EXTERNAL = "auth-url=http://next.default.svc.cluster.local/check"


def annotated(words, service="main", name="main", **spec):
    annotations = dict(f"{ANNOTATION_PREFIX}{word}".split("=", 1) for word in words.split())
    return ingress(("shop.test", "/", "Prefix", service), name=name, annotations=annotations, **spec)


def curl(world, options="", address=CONTROLLER_ADDRESS):
    return sh(world, f"curl -sSi -m 20 -H 'Host: shop.test' {options} {address}/")
