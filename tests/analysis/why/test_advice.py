"""An explanation names the setting to correct, and not a nearby one that is right."""

import pytest

from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import claim, client, manifest, service, workload
from tests.support.analysis.incidents.readers import causes, why
from tests.support.analysis.why.outlook import get
from tests.support.analysis.why.typed_calls import typed
from tests.support.soak import in_soak
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

CURL = "curl -m2 -H 'Host: wiki.example' 198.51.100.1/docs"
MOUNT = "volumeMounts: [{name: v, mountPath: /srv}]"
CLAIMED = "volumes: [{name: v, persistentVolumeClaim: {claimName: pages}}]"


def cluster(*steps, workers=1) -> World:
    return play(World(members=1, workers=workers), *steps)


def ingress(name, path="/docs*"):
    return f"create ingress {name} --rule=wiki.example{path}={name}:80"


def described(description, probes):
    image = manifest("ConfigMap", "image.wiki") | {"data": {"image.toml": f"ports = [80]\n{description}"}}
    return cluster(image, workload(container=f"image: 'acme.example/wiki:1', {probes}"), 100)


@pytest.mark.parametrize("backend", [[], in_soak([service("old")]), in_soak([service("old"), workload("old")])])
def test_an_older_ingress_shadows_a_rule(backend):
    text = why(typed(cluster(*backend, ingress("old"), 5, workload(), service(), ingress("web"), 20), CURL))
    assert "default/web also has a rule for wiki.example/docs, but the older Ingress default/old" in text
    assert "delete the Ingress default/old or its rule" in text


@pytest.mark.parametrize("rules", [[ingress("web"), ingress("old")], [ingress("old", "/docs"), ingress("web")]])
def test_a_newer_or_narrower_rule_shadows_nothing(rules):
    text = why(cluster(service("old"), workload(), service(), *rules, 20), "service/old")
    assert "No Pod matches" in text
    assert "also has a rule" not in text


def test_a_large_body_names_the_limit():
    world, upload = cluster(workload(), service(), ingress("web"), 20), f"| {CURL} --data-binary @-"
    text = why(typed(world, f"head -c 1100000 /dev/zero {upload}"))
    assert "body as too large. The Ingress web allows the controller's limit, which is 1m by default" in text
    assert "nginx.ingress.kubernetes.io/proxy-body-size to a larger size" in text
    play(world, "annotate ingress web nginx.ingress.kubernetes.io/proxy-body-size=1k")
    assert "allows 1k" in why(typed(world, f"head -c 2000 /dev/zero {upload}"))


def test_a_slow_start_is_not_blamed_on_the_port():
    text = why(described("start_seconds = 45", "livenessProbe: {tcpSocket: {port: 80}}"))
    assert "Its server needs 45 s to start, but the probe allowed" in text
    assert "For a slow start, use a startupProbe" in text
    assert "tcpSocket.port" not in text


@pytest.mark.parametrize(
    ("path", "advice"), [("/admin", "This path requires a login"), in_soak("/gone", "provide that page")]
)
def test_a_wrong_path_names_all_its_probes_and_a_path_that_works(path, advice):
    probes = ", ".join(f"{kind}Probe: {{httpGet: {{path: {path}, port: 80}}}}" for kind in ("startup", "readiness"))
    text = why(described('responses = [{path = "/admin", status = 401}, {path = "/ping"}]', probes))
    assert advice in text
    assert " /ping." in text
    assert "each probe that sends this request: readinessProbe, startupProbe" in text


def test_a_disk_of_root_needs_a_group_and_no_rollback():
    writer = f"image: busybox, command: [sh, -c, 'touch /srv/a && sleep 999'], {MOUNT}"
    user = "securityContext: {runAsUser: 1234}"
    old, new = (workload("web", writer, f"{user}, {each}") for each in ("volumes: [{name: v, emptyDir: {}}]", CLAIMED))
    text = why(cluster(old, 40, claim("pages"), new, 70), "--fix")
    assert "Set fsGroup to 1234, so that this user can write to the volume" in text
    assert "rollback" not in text


@pytest.mark.soak
def test_a_rollout_that_waits_for_its_disk_has_worked():
    world = cluster(claim("pages"), workload("web", MOUNT, CLAIMED), 60, workers=6)
    play(world, "set env deploy/web THEME=dark", 100)
    assert causes(world) == ["update Deployment web"]
    assert "only one node" in (pane := get(world).json()["pane"])
    assert "never worked" not in pane


def test_a_job_with_a_server_needs_a_sidecar():
    containers = "[{name: dump, image: busybox, command: [sleep, '12']}, {name: cache, image: 'redis:7'}]"
    pod = f"spec: {{restartPolicy: OnFailure, containers: {containers}}}"
    world = cluster(manifest("Job", "dump", f"spec: {{template: {{{pod}}}}}"), 120)
    assert causes(world) == ["create Job dump"]
    assert "If cache is a sidecar, move it to initContainers" in why(world)


@pytest.mark.parametrize(
    ("rule", "advice"),
    [
        ("from: [{namespaceSelector: {matchLabels: {a: b}}}]", "or select it with kubernetes.io/metadata.name=default"),
        in_soak("ports: [{port: 9000}]", "but a policy applies to the Pod's port, which is 80"),
    ],
)
def test_the_advice_for_a_policy_names_the_part_that_misses(rule, advice):
    policy = manifest("NetworkPolicy", "web", f"spec: {{podSelector: {{}}, ingress: [{{{rule}}}]}}")
    assert advice in why(
        cluster(workload(), service(ports="{port: 9000, targetPort: 80}"), policy, client("web:9000"), 60)
    )
