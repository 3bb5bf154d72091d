"""An error in an application gets an incident. A gap in the simulator gets an assumption."""

import pytest

from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.results import Options
from tests.support.analysis.resilience.inputs.samples import PASSWORD, deployed, lines_with, manifest, read, web
from tests.support.soak import in_soak, sweep

pytestmark = pytest.mark.django_db

INIT = "initContainers: [{name: init, image: %s, command: [sh, -c, '%s']}]"
GAPS = {
    "local-image": {"image": "storefront"},
    "own-registry": {"image": "1234.dkr.ecr.eu-west-1.amazonaws.com/web:1"},
    "variable": {"image": "${IMAGE}"},
    "account": {"image": "<your-account>/web:1"},
    "never-pulled": {"container": "imagePullPolicy: Never", "image": "acme/preloaded:1"},
    "exec-probe": {"container": "readinessProbe: {exec: {command: [cat, /tmp/ready]}}"},
    "late-probe": {"container": "livenessProbe: {exec: {command: [test, -f, /tmp/up]}, initialDelaySeconds: 40}"},
    "init-program": {"pod": INIT % ("'python:3.12'", "python -c pass")},
    "init-wait": {"pod": INIT % ("busybox", "until nc -z db.example.com 5432; do sleep 5; done")},
    "image-file": {"container": "command: [sh, -ec, 'test -f /app/version; serve']"},
    "low-limit": {"container": "resources: {limits: {cpu: 2m}}"},
    "low-memory": {"container": "resources: {limits: {memory: 100Mi}}", "image": "mongo:4"},
    "undeclared-port": {"container": "ports: [{containerPort: 9090}]\n        args: [--port=80]"},
}
ERRORS = {
    "a misspelled image": web(image="ngnix"),
    "an impossible tag": web(image="nginx:1.999"),
    "a command that fails": web("command: [sh, -c, 'echo cannot connect; exit 1']"),
    "a command that cannot exist": web("command: [/no-such-binary]"),
    "an init container that fails": web(pod=INIT % ("busybox", "exit 1")),
    "a probe on a closed port": web("livenessProbe: {tcpSocket: {port: 81}, initialDelaySeconds: 60}", image="nginx"),
    "a wrong probe beside a placeholder": web(
        "readinessProbe: {tcpSocket: {port: 81}}\n        envFrom: [{secretRef: {name: db}}]", image="nginx"
    ),
    "a database without a password": web(image="postgres:16"),
    "a Pod that fits no node": web("resources: {requests: {cpu: 500}}"),
    "a wrong selector": web().replace("selector: {app: web}", "selector: {app: wbe}"),
    "a wrong target port": web(image="nginx").replace("port: 80", "port: 8080"),
}


@pytest.mark.soak
def test_each_gap_gets_an_assumption_in_its_file():
    files = {f"{name}.yaml": web(name=name, **fields) for name, fields in GAPS.items()}
    baseline = deployed(files)
    assert (baseline.start_incident, baseline.untested, baseline.problems) == (None, (), ())
    assert set(baseline.services) == {f"default/{name}" for name in GAPS if name != "low-memory"}  # a store
    assert {note.file for note in baseline.assumptions} >= set(files)


@pytest.mark.parametrize("case", sweep(ERRORS, checked=["a misspelled image", "a wrong target port"]))
def test_an_error_gets_an_incident(case):
    baseline = deployed(ERRORS[case])
    assert "web" in baseline.start_incident.title
    assert (*baseline.problems, *baseline.untested)[0].file == "app.yaml"


@pytest.mark.soak
def test_mongod_starts_under_numactl():
    assert deployed(web("command: [numactl, --interleave=all, mongod]", image="mongo:7")).start_incident is None


@pytest.mark.soak
def test_a_script_that_waits_for_a_slow_server_is_kept():
    client = web(pod=INIT % ("busybox", "until nc -z db 80; do sleep 5; done"))
    server = web("readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 90}", name="db")
    baseline = deployed({"web.yaml": client, "db.yaml": server})
    assert baseline.start_incident is None
    assert [note.line for note in baseline.assumptions if note.file] == [16]
    assert lines_with(baseline.assumptions, "names Service db") == [16]


@pytest.mark.parametrize("value", [PASSWORD, PASSWORD + "x" * 2000], ids=["whole", "shortened"])
def test_an_incident_hides_a_secret_that_the_container_prints(value):
    container = "command: [sh, -c, 'echo error: bad login $A; exit 1']\n        envFrom: [{secretRef: {name: db}}]"
    baseline = deployed(web(container, image="busybox") + manifest("Secret", "db", stringData={"A": value}))
    assert "bad login [redacted]" in str(baseline.start_incident)
    assert "echo error" not in str(baseline.start_incident)


@pytest.mark.parametrize(
    ("case", "line", "change"),
    [
        ("a wrong selector", 22, "spec.selector.app to “web”"),
        in_soak("a wrong probe beside a placeholder", 15, "port to “80”"),
    ],
)
def test_an_incident_has_its_line_and_a_tried_fix(case, line, change):
    *_, report = analyze(read(ERRORS[case]), Options(), workers=1)
    incident, (fix,) = report.start_incident, report.start_fix.changes
    assert (incident.file, incident.line) == (fix.file, fix.line) == ("app.yaml", line)
    assert incident.explanation
    assert incident.advice
    assert change in fix.text


def test_a_fix_hides_a_value_that_a_secret_has_too():
    text = web().replace("labels: {app: web}", f"labels: {{app: web, key: {PASSWORD}}}")
    text = text.replace("selector: {app: web}", f"selector: {{app: web, key: x{PASSWORD[1:]}}}")
    *_, report = analyze(read(text + manifest("Secret", "db", stringData={"A": PASSWORD})), Options(), workers=1)
    assert "spec.selector.key to “[redacted]”" in report.start_fix.changes[0].text
    assert PASSWORD not in str(report.to_json())
