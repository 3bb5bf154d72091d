"""A server's missing file is explained correctly if its volume is written in an unusual but valid way."""

import pytest

from tests.support.analysis.why.servers import (
    CURL,
    NGINX,
    ROOT,
    app,
    applied,
    config_map,
    container,
    corrected,
    corrections_of,
    manifest,
    mount,
    pages,
    run,
    script,
    shared,
    started,
    text_of,
    typed_failure,
)

pytestmark = pytest.mark.django_db

SITE = "server { listen 80; location /api { return 200 ok; } }"
POD_NAME = {"downwardAPI": {"items": [{"path": "pod", "fieldRef": {"fieldPath": "metadata.name"}}]}}


def projected(key: str):
    volume = {"name": "v", "projected": {"sources": [{"configMap": {"name": "v"}}, POD_NAME]}}
    return [config_map(**{key: "Hi"}), *app(container("web", NGINX, mount(ROOT)), volumes=[volume])]


CORRECTED = {
    "a relative mountPath": (pages({"a.conf": SITE}, mount("etc/nginx/sites")), "/api"),
    "two slashes": (pages({"a.conf": SITE}, mount("/etc/nginx//sites/")), "/api"),
    "an item in a directory": (
        pages({"a": SITE}, mount("/etc/nginx/more"), items=[{"key": "a", "path": "sites/a.conf"}]),
        "/api",
    ),
    "a projected key": (projected("Index.html"), "/"),
}


@pytest.mark.soak
@pytest.mark.parametrize(("objects", "path"), CORRECTED.values(), ids=CORRECTED)
def test_the_correction_makes_the_request_succeed(objects, path):
    world = started(objects)
    (correction,) = corrections_of(typed_failure(world, f"{CURL} web{path}"))
    assert run(applied(world, corrected(objects, correction)), f"{CURL} web{path}") == "200"


def test_the_advice_names_the_configmap_of_a_projected_volume():
    assert "Add the key index.html to the ConfigMap v," in typed_failure(started(projected("a")), f"{CURL} web").advice


def test_an_optional_item_without_its_key_is_no_pending_update():
    objects = pages({"a": "Hi"}, mount(ROOT), items=[{"key": "page", "path": "index.html"}], optional=True)
    text = text_of(typed_failure(started(objects), f"{CURL} web"))
    assert "should create index.html from the key page, which the ConfigMap v lacks" in text
    assert "not updated" not in text


def test_a_correction_does_not_name_a_file_after_a_secret():
    writer = script("writer", "echo Hi > /w/$TOKEN.html; sleep 1d", mount("/w")) | {
        "envFrom": [{"secretRef": {"name": "s"}}]
    }
    probe = {"httpGet": {"path": "/hunter2tokn.html", "port": 80}, "periodSeconds": 2}
    world = started(
        [manifest("Secret", "s", stringData={"TOKEN": "hunter2token"}), *shared(writer, readinessProbe=probe)]
    )
    chain = typed_failure(world, f"{CURL} web")
    assert "Point the probe at a path" in chain.advice
    assert "hunter2token" not in repr(chain)
