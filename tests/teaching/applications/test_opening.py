"""An import runs an application as its author's cluster would, and keeps its mistakes."""

import io
import re
import zipfile

import pytest
import yaml

from core.analysis.references.proxied_paths import example_of
from core.analysis.resilience.manifests import BadInput
from core.lib.kube.users import GROUPS_MAX
from core.teaching.applications import setup
from core.teaching.applications.assumptions import assumptions_of
from core.teaching.scripts.virtual_cluster import ScriptFailed
from tests.support.teaching.applications import (
    QUIZ,
    current_view,
    imported,
    outcomes,
    quiz_with,
    sentences,
    stories,
    workload,
)

pytestmark = pytest.mark.django_db(transaction=True)

SUCCESS = {"success"}
OWN = "registry.acme.example/private/{}:1.4"
INGRESS = """\
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  ingressClassName: alb
  tls: [{hosts: [shop.example], secretName: shop-tls}]
  rules:
    - host: shop.example
      http:
        paths:
          - {path: /*, pathType: ImplementationSpecific, backend: {service: {name: web, port: {number: 80}}}}
          - {path: /api, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}
"""
ROUTE = """\
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec:
  parentRefs: [{name: public}]
  rules: [{matches: [{path: {value: /cart}}], backendRefs: [{name: web, port: 80}]}]
"""
ADMIN_RULE = """\
    - host: admin.example
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: admin, port: {number: 80}}}}]}
"""
SECOND_HOST = INGRESS + ADMIN_RULE
ROUTE_WITH_HOST = """\
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec:
  parentRefs: [{name: public}]
  rules:
    - {matches: [{path: {value: /cart}}], backendRefs: [{name: admin, port: 80}]}
    - {matches: [{path: {value: /beta}, headers: [{name: beta, value: "1"}]}], backendRefs: [{name: web, port: 80}]}
  hostnames: [admin.example]
"""
POLICY = """\
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-ingress}
spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {name: ingress-nginx}}}]}]}
"""
FROM_A_LAPTOP = """\
apiVersion: v1
kind: Pod
metadata: {name: site}
spec:
  containers:
    - {name: web, image: "nginx:1.27", volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}
    - name: db
      image: postgres:16
      envFrom: [{secretRef: {name: login}}]
      volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumes:
    - {name: site, hostPath: {path: /home/me/site, type: Directory}}
    - {name: data, persistentVolumeClaim: {claimName: data}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""
JOB = """\
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "quiz-tools:dev"}]}}}
"""


def zipped(files):
    with zipfile.ZipFile(buffer := io.BytesIO(), "w") as archive:
        for name, text in files.items():
            archive.writestr(f"quiz/{name}", text)
    return buffer.getvalue()


def test_three_tiers_open_from_a_zip_and_fail_without_their_database():
    with imported({"quiz.zip": zipped(QUIZ)}) as cluster:
        assert outcomes(cluster) == SUCCESS
        assert stories(cluster) == []
        assert sentences(cluster, "stand-in") == [
            "The image quiz-api:dev of api runs as a stand-in. It listens on 8080, and needs db:5432 ($DB_HOST)."
        ]
        cluster.shell("kubectl scale statefulset db --replicas=0")
        assert outcomes(cluster) == {"error"}
        (story,) = stories(cluster)
        assert "StatefulSet db is scaled to 0 replicas" in story


def test_the_story_names_a_database_that_shares_its_lost_node_with_its_caller():
    with imported(QUIZ) as cluster:
        nodes = {each["metadata"]["name"]: each["spec"]["nodeName"] for each in cluster.all("pods", "default")}
        node = nodes.pop("db-0")
        assert any(name.startswith("api-") and each == node for name, each in nodes.items())
        cluster.act("kill", f"node/{node}")
        assert outcomes(cluster).isdisjoint(SUCCESS)
        assert f"Requests still went to db-0, although its node {node} is down." in stories(cluster)[0]
        cluster.run(40)
        assert outcomes(cluster) == {"error"}
        assert "Service db has no ready endpoints." in stories(cluster)[0]


@pytest.mark.parametrize(
    ("file", "old", "new", "named"),
    [
        ("front.yaml", "http://api:8080", "http://apy:8080", "apy"),
        ("api.yaml", "targetPort: 8080", "targetPort: 8000", "8000"),
        ("api.yaml", "name: db-login", "name: db-logn", "db-logn"),
        ("api.yaml", "value: db}", "value: dbb}", "dbb"),
        ("db.yaml", "name: POSTGRES_PASSWORD", "name: POSTGRES_PASS", "db"),
    ],
)
def test_a_mistake_opens_as_an_incident(file, old, new, named):
    with imported(quiz_with(file, old, new)) as cluster:
        assert sentences(cluster, "users")
        assert any(named in story for story in stories(cluster))
        assert outcomes(cluster) != SUCCESS


def test_what_cannot_run_is_listed_while_the_rest_runs():
    bad = "apiVersion: v1\nkind: Service\nmetadata: {name: bad}\nspec:\n  ports:\n    - port: 99999\n"
    monitor = "apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: web}\n"
    account = "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: default, labels: {team: a}}\n"
    files = {"job.yaml": JOB, "bad.yaml": bad, "monitor.yaml": monitor, "values.yaml": "a: 1", "sa.yaml": account}
    files["worker.yaml"] = "kind: Pod\nmetadata: {labels: {app: ci}}\nspec: {containers: [{name: ci, image: ci}]}\n"
    with imported(files) as cluster:
        notes = assumptions_of(cluster.look())
        assert {(each.file, each.line) for each in notes.invalid} == {("bad.yaml", 6)}
        assert [each.file for each in notes.not_simulated] == ["monitor.yaml"]
        assert [each.file for each in notes.skipped] == ["worker.yaml", "values.yaml"]
        assert cluster.all("jobs.batch")[0]["status"]["succeeded"] == 1
        assert cluster.all("serviceaccounts", "default")[0]["metadata"]["labels"] == {"team": "a"}
    with pytest.raises(BadInput, match=r"bad\.yaml:6"), imported({"bad.yaml": bad}):
        pass


def test_an_export_with_five_namespaces_and_private_images_runs():
    names = ["shop", "cart", "pay", "search", "mail"]
    next_url = "{{name: NEXT_URL, value: 'http://{0}.{0}.svc.cluster.local:8080'}}".format
    calls = [*map(next_url, names[1:]), ""]
    text = "".join(
        workload(name, OWN.format(name), 8080, name, env=env) for name, env in zip(names, calls, strict=True)
    )
    items = list(yaml.safe_load_all(text))
    for number, item in enumerate(items):
        item["metadata"] |= {"uid": f"uid-{number}", "resourceVersion": "7"}
        item["spec"] |= {"clusterIP": f"172.20.0.{number}"} if item["kind"] == "Service" else {}
    with imported({"all.yaml": yaml.dump({"apiVersion": "v1", "kind": "List", "items": items})}) as cluster:
        assert assumptions_of(cluster.look()).namespaces == tuple(sorted(names))
        assert sentences(cluster, "users") == ["Users send 5 requests per second to Service shop: /"]
        assert sum("namespaces" in each for each in sentences(cluster)) == 1
        assert outcomes(cluster) == SUCCESS
        cluster.shell("kubectl scale deployment mail -n mail --replicas=0")
        assert SUCCESS.isdisjoint(outcomes(cluster))


def test_another_controllers_ingress_is_served_and_a_database_gets_no_users():
    text = workload("web", OWN.format("web"), 80) + workload("api", OWN.format("api"), 80) + INGRESS
    with imported({"all.yaml": text + workload("cache", "redis:7", 6379, service="type: NodePort")}) as cluster:
        assert sentences(cluster, "users") == [
            "Users send 10 requests per second to Ingress shop: shop.example/, shop.example/api"
        ]
        assert (outcomes(cluster), stories(cluster)) == (SUCCESS, [])


def test_what_the_authors_platform_provides_causes_no_failure():
    """An administrator labels the namespace, and the real program needs less CPU."""
    web = workload("web", OWN.format("web"), 80).replace("env: []", "resources: {limits: {cpu: 10m}}")
    web = web.replace("replicas: 2", "replicas: 1")
    with imported({"all.yaml": web + INGRESS.replace("name: api", "name: web") + POLICY}) as cluster:
        assert (outcomes(cluster), stories(cluster)) == (SUCCESS, [])


def test_what_only_the_authors_machine_has_causes_no_failure():
    """The Secret is in no repository, the class is that of a laptop, and so is the directory of the website."""
    with imported({"all.yaml": FROM_A_LAPTOP + workload("web", "nginx:1.27", 80, service="type: NodePort")}) as cluster:
        assert any("/home/me/site" in each and "placeholder page" in each for each in sentences(cluster))
        assert (outcomes(cluster), stories(cluster)) == (SUCCESS, [])
        assert "stands in" in cluster.shell("kubectl exec site -- curl -s localhost").output


def test_a_route_gets_the_gateway_api_and_its_gateway():
    with imported({"all.yaml": workload("web", OWN.format("web"), 80) + ROUTE}) as cluster:
        assert sentences(cluster, "add-on") == ["The Gateway API is installed."]
        assert "Pod: web-" in cluster.shell("curl -s 198.51.100.10/cart").output
        assert sentences(cluster, "users") == ["Users send 5 requests per second to Gateway public: /cart"]
        assert (outcomes(cluster), stories(cluster)) == (SUCCESS, [])


def _admin_succeeds(cluster):
    cluster.run(20)
    edges = current_view(cluster).recent_traffic.edges
    return any(each.target == "Service/default/admin" and each.requests > each.failed for each in edges)


@pytest.mark.parametrize("route", [SECOND_HOST, ROUTE_WITH_HOST], ids=["Ingress", "HTTPRoute"])
def test_users_take_the_route_of_each_host(route):
    servers = "".join(workload(name, OWN.format(name), 80) for name in ("web", "api", "admin"))
    with imported({"all.yaml": servers + route}) as cluster:
        assert "admin.example/" in sentences(cluster, "users")[0]
        assert _admin_succeeds(cluster)
        assert (outcomes(cluster), stories(cluster)) == (SUCCESS, [])
    with imported({"all.yaml": servers + re.sub(r"(name: admin, port: \D*)80", r"\g<1>81", route)}) as cluster:
        assert not _admin_succeeds(cluster)
        assert any("81" in story for story in stories(cluster))


def test_a_backend_beyond_the_limit_of_paths_gets_its_users_directly():
    rules = "".join(ADMIN_RULE.replace("admin.example", f"{number}.example") for number in range(GROUPS_MAX))
    servers = "".join(workload(name, OWN.format(name), 80) for name in ("web", "api", "admin", "last"))
    with imported({"all.yaml": servers + INGRESS + rules + ADMIN_RULE.replace("admin", "last")}) as cluster:
        assert sentences(cluster, "users")[1].endswith("to Service last: /")
        assert outcomes(cluster) == SUCCESS


def test_the_assumptions_follow_changes_of_the_cluster():
    files = quiz_with("api.yaml", "name: db-login", "name: vault-token")
    files["front.yaml"] = QUIZ["front.yaml"].replace("location / {", "location /api/ {")
    with imported(files) as cluster:
        assert "quiz.example.com/, quiz.example.com/api/" in sentences(cluster, "users")[0]
        assert "Secret vault-token" in sentences(cluster, "supplied")[0]
        cluster.shell("""kubectl patch secret vault-token -p '{"stringData": {"password": "mine"}}'""")
        cluster.shell("kubectl annotate ingress quiz cluster-viz.dev/users-")
        cluster.shell("kubectl set env deployment/api DB_HOST=other")
        assert sentences(cluster, "supplied") == sentences(cluster, "users") == []
        assert "other:5432" in sentences(cluster, "stand-in")[0]
        cluster.shell("""kubectl patch cm application -n kube-public -p '{"data": {"assumptions": "[1, {"}}'""")
        assert sentences(cluster, "adapted") == []


def test_an_import_is_stopped_at_the_limit_of_work(monkeypatch):
    monkeypatch.setattr(setup, "WORK_MAX", 1000)
    with pytest.raises(ScriptFailed, match="too much processor time"), imported(QUIZ):
        pass


@pytest.mark.parametrize(
    ("pattern", "path"),
    [("/api(/|$)(.*)", "/api/"), ("/?(.*)", "/"), ("/api/?(.*)", "/api/"), ("/a.html", "/a.html"), ("^/v1/.*", "/v1/")],
)
def test_users_request_a_path_that_the_pattern_matches(pattern, path):
    assert example_of(pattern) == path
