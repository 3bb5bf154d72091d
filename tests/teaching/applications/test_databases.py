"""A database that is installed from elsewhere is no mistake, and a stopped one is no wrong host name."""

from functools import partial

import pytest

from core.analysis.incidents.typed_call import Failure, explain_failure
from core.lib.kube.page_addresses import parse_address
from core.web.dashboard.browser import transport
from core.web.dashboard.browser.loading import load_page
from tests.support.teaching.applications import imported, outcomes, sentences, stories, workload

pytestmark = pytest.mark.django_db(transaction=True)

MEMBERS = """\
---
apiVersion: v1
kind: Service
metadata: {name: members}
spec: {clusterIP: None, selector: {app: cache}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  serviceName: members
  selector: {matchLabels: {app: cache}}
  template: {metadata: {labels: {app: cache}}, spec: {containers: [{name: main, image: "redis:7"}]}}
"""


def api(**variables: str) -> str:
    env = ", ".join(f"{{name: {name}, value: '{value}'}}" for name, value in variables.items())
    return workload("api", "acme/api:1", 80, service="type: NodePort", env=env)


def test_a_database_from_another_chart_is_supplied():
    text = api(DB_URL="postgres://shop-postgresql.data.svc/shop", REDIS_HOST="redis-master", MONGO_HOST="documents")
    text += workload("worker", "acme/worker:1", 80, env="{name: MYSQL_HOST, value: orders}")
    with imported({"all.yaml": text}) as cluster:
        assert (outcomes(cluster), stories(cluster)) == ({"success"}, [])
        assert sum("is not in the input. The simulator runs" in each for each in sentences(cluster, "supplied")) == 4
        cluster.shell("kubectl scale deployment shop-postgresql -n data --replicas=0")
        outcomes(cluster)
        assert any("Deployment shop-postgresql is scaled to 0" in each for each in stories(cluster))


@pytest.mark.parametrize("user", ["root", "blog"])
def test_a_program_that_logs_in_to_mysql_gets_its_account(user):
    variables = {"HOST": "storage", "USER": user, "PASSWORD": "example"}
    env = ", ".join(f"{{name: WORDPRESS_DB_{name}, value: {value}}}" for name, value in variables.items())
    with imported({"all.yaml": workload("blog", "wordpress:6", 80, service="type: NodePort", env=env)}) as cluster:
        assert sentences(cluster, "supplied") == [
            "Service storage is not in the input. The simulator runs mysql:8 behind it."
        ]
        assert (outcomes(cluster), stories(cluster)) == ({"success"}, [])


@pytest.mark.parametrize("database", [MEMBERS.rpartition("---")[2], MEMBERS.rpartition("---")[2] + "  replica: 1\n"])
def test_a_database_without_its_service_stays_a_mistake(database):
    with imported({"api.yaml": api(REDIS_HOST="sessions"), "cache.yaml": database}) as cluster:
        assert sentences(cluster, "supplied") == []


def test_a_stopped_member_of_a_statefulset_is_no_wrong_host_name():
    with imported({"all.yaml": api(REDIS_HOST="cache-0.members") + MEMBERS}) as cluster:
        cluster.shell("kubectl scale statefulset cache --replicas=0")
        outcomes(cluster)
        view, send = cluster.look(), partial(transport.inline, cluster.host)
        load = load_page(parse_address("api"), view.objects, send, seed=1, language="en")
        chain = explain_failure(view, Failure(load.failures[0], seq=0, age=0))
        explanation = " ".join(each.text for each in chain.clauses)
        assert "StatefulSet cache is scaled to 0 replicas" in explanation
        assert "Only the Service" not in explanation


def test_servers_that_a_command_exposes_get_services():
    """The database also starts through a launcher."""
    servers = [workload(name, f"acme/{name}:1", 8080).rpartition("---")[0] for name in ("backend", "frontend")]
    database = workload("db", "mongo:7", 27017).replace(
        "env: []", "command: [numactl, --interleave=all, mongod, --bind_ip_all]"
    )
    with imported({"all.yaml": "".join([*servers, database])}) as cluster:
        assert sentences(cluster, "users") == ["Users send 5 requests per second to Service frontend: /"]
        assert (outcomes(cluster), stories(cluster)) == ({"success"}, [])
        cluster.shell("kubectl scale deployment db --replicas=0")
        assert outcomes(cluster) == {"error"}


@pytest.mark.parametrize(("host", "databases"), [("shop-postgresql", 1), ("shop.rds.example.org", 0)])
def test_a_database_whose_host_is_in_a_secret_is_supplied(host, databases):
    env = "{name: DB_HOST, valueFrom: {secretKeyRef: {name: login, key: host}}}"
    text = workload("api", "acme/api:1", 80, service="type: NodePort", env=env)
    text += f"---\napiVersion: v1\nkind: Secret\nmetadata: {{name: login}}\nstringData: {{host: {host}}}\n"
    with imported({"all.yaml": text}) as cluster:
        assert len(sentences(cluster, "supplied")) == databases
        assert sum("($DB_HOST)" in each for each in sentences(cluster, "stand-in")) == databases
        assert (outcomes(cluster), stories(cluster)) == ({"success"}, [])
