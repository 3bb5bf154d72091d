"""Each failing container of a Pod is explained, and the one that can have caused the others comes first."""

import pytest
import yaml

from core.analysis.incidents.explanations import explain
from core.analysis.why.outlook import of_subject
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.asked import asked
from tests.support.analysis.why.servers import NGINX, app, container, script, started, text_of
from tests.support.analysis.why.typed_calls import typed, with_client
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db

PROBE = "httpGet: {path: /healthz, port: 80}, periodSeconds: 3"
CONTAINERS = {
    "killed": "image: 'nginx:1.27', livenessProbe: {" + PROBE + "}",
    "unready": "image: 'nginx:1.27', readinessProbe: {" + PROBE + "}",
    "script": "image: busybox, command: [sh, -c, 'while true: do date; done']",
    "caller": "image: busybox, command: [wget, 'localhost:9000']",
    "tag": "image: 'nginx:1.277'",
    "other-tag": "image: 'redis:77'",
    "variable": "image: redis, envFrom: [{configMapRef: {name: gone}}]",
}
SIGNS = {
    "killed": "killed container killed",
    "unready": "readiness probe of container unready",
    "script": "Container script exited",
    "caller": "Container caller exited",
    "tag": "nginx:1.277",
    "other-tag": "redis:77",
    "variable": "Container variable cannot be created",
}
EFFECT_AND_CAUSE = [
    ("killed", "script"),
    ("unready", "script"),
    ("caller", "script"),
    ("script", "tag"),
    ("script", "variable"),
    ("unready", "variable"),
]


@played_once
def with_failing_pods() -> World:
    world = World(members=1, workers=1)
    for names in (*EFFECT_AND_CAUSE, ("tag", "other-tag")):
        containers = [yaml.safe_load(f"{{name: {name}, {CONTAINERS[name]}}}") for name in names]
        metadata = {"name": "-".join(names), "namespace": "default"}
        world.create("pods", {"metadata": metadata, "spec": {"containers": containers}})
    world.run(70)
    return world


def test_the_cause_comes_before_the_container_that_it_can_affect():
    view = view_of(with_failing_pods())
    for effect, cause in EFFECT_AND_CAUSE:
        text, _ = asked(view, f"pod/default/{effect}-{cause}")
        assert 0 < text.find(SIGNS[cause]) < text.find(SIGNS[effect]), text


def test_each_missing_image_is_named():
    text, _ = asked(view_of(with_failing_pods()), "pod/default/tag-other-tag")
    assert SIGNS["tag"] in text
    assert SIGNS["other-tag"] in text


def test_the_incident_names_both_containers():
    incidents = why(with_failing_pods()).split("Incident: ")
    [text] = [each for each in incidents if each.startswith("Pod killed-script")]
    assert 0 < text.find("Container script") < text.find(SIGNS["killed"]), text


def test_a_signal_from_a_typed_command_is_named():
    world = typed(with_client(), "for each in 1 2; do kubectl exec web -- sh -c 'kill 1'; sleep 3; done")
    text, _ = asked(view_of(world), "pod/default/web")
    assert "A command that was typed in the container sent SIGTERM to its main process" in text


def test_the_banner_gives_the_first_cause_and_no_status_of_another_container():
    outlook = of_subject(view_of(with_failing_pods()), "pod/default/script-tag")
    assert outlook.headline == "Pod script-tag has several failing containers."
    assert SIGNS["tag"] in outlook.detail


def test_each_advice_names_its_container():
    advice = explain(view_of(with_failing_pods()), "pod/default/script-tag").advice
    assert 0 == advice.find("Container tag: ") < advice.find("Container script: "), advice


@pytest.mark.soak
@pytest.mark.parametrize(
    "second",
    [container("second", NGINX), container("second", "httpd:2.4"), script("second", "sleep 9; httpd -f -p 80")],
    ids=["nginx", "httpd", "busybox"],
)
def test_a_port_that_another_container_has_is_named(second):
    text = text_of(explain(view_of(started(app(container("first", NGINX), second), 60)), "pod/default/web"))
    assert "Container first already listens on port 80" in text
    assert "Correct the command" not in text


def test_a_server_on_another_port_is_not_blamed():
    second = script("second", "httpd -f -p 81 & sleep 1; httpd -f -p 81; exit 1")
    text = text_of(explain(view_of(started(app(container("first", NGINX), second), 60)), "pod/default/web"))
    assert "Container second exited" in text
    assert "Container first" not in text
