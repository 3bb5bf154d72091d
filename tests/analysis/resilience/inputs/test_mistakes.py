"""A mistake in the manifests is never assumed away. What they do not contradict is no mistake."""

import pytest

from core.analysis.resilience import presentation
from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.baseline.supplying import selected_plan, supply
from core.analysis.resilience.results import Objective, Options
from tests.support.analysis.resilience.inputs.samples import PASSWORD, deployed, lines_with, manifest, read, web

pytestmark = pytest.mark.django_db

MOUNT = "volumeMounts: [{name: data, mountPath: /etc/nginx/conf.d}]"
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
JOB = {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "a", "image": "busybox"}]}}}
DB = "---\n" + web(name="db", image="redis:7").replace("port: 80", "port: 6379")
MISSPELLED = {
    "Secret db-secret": web("envFrom: [{secretRef: {name: db-secert}}]") + manifest("Secret", "db-secret"),
    "ConfigMap web-cm": web("envFrom: [{configMapRef: {name: web-config}}]") + manifest("ConfigMap", "web-cm"),
    "ConfigMap web": web("envFrom: [{secretRef: {name: web}}]") + manifest("ConfigMap", "web"),
    "defined in default": web("envFrom: [{secretRef: {name: db}}]").replace("{name: web}", "{name: web, namespace: a}")
    + manifest("Namespace", "a")
    + manifest("Secret", "db"),
    "Secret registry": web(pod="imagePullSecrets: [{name: regsitry}]") + manifest("Secret", "registry"),
    "ServiceAccount robot": web(pod="serviceAccountName: robots") + manifest("ServiceAccount", "robot"),
    "PriorityClass high": web(pod="priorityClassName: hihg")
    + manifest("PriorityClass", "high", "scheduling.k8s.io/v1"),
    "PersistentVolumeClaim data-pvc": web(pod="volumes: [{name: a, persistentVolumeClaim: {claimName: data-claim}}]")
    + manifest("PersistentVolumeClaim", "data-pvc", spec=CLAIM),
    "StorageClass standard": manifest("PersistentVolumeClaim", "a", spec={**CLAIM, "storageClassName": "standrad"}),
    "Namespace shop": manifest("Namespace", "shop") + manifest("ConfigMap", "a", metadata={"namespace": "shpo"}),
}


def proxy(upstream):
    conf = f"server {{ listen 80; location / {{ return 200; }} location /api/ {{ proxy_pass {upstream}; }} }}"
    text = web(MOUNT, "volumes: [{name: data, configMap: {name: conf}}]", image="nginx:1.27")
    return text + manifest("ConfigMap", "conf", data={"default.conf": conf}) + "---\n" + web(name="api")


def plan_of(text):
    plan = selected_plan(read(text))
    supply(plan, Options())
    return plan


def report_of(text):
    *_, report = analyze(read(text), Options(faults=("quorum",), advice=False), workers=1)
    return report


@pytest.mark.parametrize("words", MISSPELLED)
def test_nothing_is_supplied_for_a_misspelled_name(words):
    plan = plan_of(MISSPELLED[words])
    assert plan.supplied == []
    assert len(lines_with(plan.mistakes, words)) == 1


def test_a_sibling_of_a_defined_name_is_supplied():
    references = "envFrom: [{secretRef: {name: db}}, {secretRef: {name: db-admin}}, {secretRef: {name: db-password}}]"
    plan = plan_of(web(references) + manifest("Secret", "db"))
    assert [document.title for _, document in plan.supplied] == ["Secret db-admin", "Secret db-password"]
    assert plan.mistakes == []


def test_the_shared_plan_keeps_jobs_and_supplies_what_they_need():
    job = {"template": {"spec": {**JOB["template"]["spec"], "serviceAccountName": "backup"}}}
    text = manifest("CronJob", "backup", "batch/v1", spec={"schedule": "@daily", "jobTemplate": {"spec": job}})
    plan = plan_of(text)
    assert [each.title for each in plan.documents] == ["CronJob backup", "ServiceAccount backup"]
    assert "suspend" not in plan.documents[0].obj["spec"]


def test_a_misspelled_secret_is_an_incident():
    baseline = deployed(MISSPELLED["Secret db-secret"])
    assert "web" in baseline.start_incident.title
    assert lines_with(baseline.problems, "Did you mean Secret db-secret?") == [15]


def test_an_upstream_without_a_service_is_an_incident():
    assert "host not found in upstream" in str(deployed(proxy("http://backend")).start_incident)


def test_an_upstream_with_a_wrong_port_is_a_problem():
    assert lines_with(deployed(proxy("http://api:8080")).problems, "does not have that port") == [16]


@pytest.mark.parametrize(("more", "is_wrong"), [("", True), ("\n        args: [--port=80]", False)])
def test_a_target_port_is_wrong_if_the_container_names_only_another(more, is_wrong):
    baseline = deployed(web(name="api") + "---\n" + web("ports: [{containerPort: 5000}]" + more))
    assert bool(lines_with(baseline.problems, "Service web refuses connections")) == is_wrong


def test_a_host_without_a_service_is_a_problem_and_stays_hidden():
    secret = manifest("Secret", "own", stringData={"CACHE_URL": f"redis://:{PASSWORD}@internal-cache"})
    variables = "env: [{name: DB_HOST, value: postgres}]\n        envFrom: [{secretRef: {name: own}}]"
    baseline = deployed(web(variables) + secret + DB)
    assert lines_with(baseline.problems, "DB_HOST in Deployment web names no Service") == [15]
    assert lines_with(baseline.problems, "CACHE_URL in Deployment web names no Service") == [16]
    assert "internal-cache" not in str(baseline.problems)


def test_invalid_objects_are_listed_while_the_others_are_tested():
    report = report_of(
        {
            "a.yaml": web(),
            "syntax.yaml": "apiVersion: v1\nkind: [",
            "schema.yaml": manifest("ConfigMap", "a", dat={}),
            "rule.yaml": manifest("Service", "b", spec={"type": "NodePort", "ports": [{"port": 80, "nodePort": 80}]}),
        }
    )
    assert {each.file for each in report.problems} == {"syntax.yaml", "schema.yaml", "rule.yaml"}
    assert [row.is_judged for row in report.rows] == [True]
    assert not Objective().is_met(report)
    assert presentation.headline(report) == "3 problems in the manifests"


def test_only_jobs_give_a_report_that_says_so():
    report = report_of(manifest("Job", "migrate", "batch/v1", spec=JOB))
    assert (report.rows, lines_with(report.problems, "has only Jobs")) == ((), [2])
