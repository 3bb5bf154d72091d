"""What `infer` finds in manifests."""

import pytest

from core.analysis.references.inference.images import is_local_build
from core.analysis.references.stand_ins import infer
from tests.support.kubernetes.own_application import database, deployment, manifest, service

CACHE = [deployment("redis", "redis:7", 6379), service("redis", 6379)]


def calls(*objects):
    """Return each caller's calls, with the evidence for each."""
    found = {key.rpartition("/")[2]: each["app"].calls for key, each in infer(objects).settings.items()}
    return {name: [f"{call.url} {call.evidence}" for call in each] for name, each in found.items() if each}


def server(name, *, is_exposed=False, **more):
    return deployment(name, port=80, **more), service(name, 80, type="NodePort" if is_exposed else "ClusterIP")


@pytest.mark.parametrize(
    ("env", "url", "address"),
    [
        ({"DB_HOST": "db"}, "tcp://$DB_HOST:5432", "db:5432"),
        ({"DB_HOST": "db", "DB_PORT": "5433"}, "tcp://$DB_HOST:$DB_PORT", "db:5433"),
        ({"DB_HOST": "dbb"}, "tcp://$DB_HOST:5432", "dbb:5432"),
        ({"DB_HOST": "db.prod.svc.cluster.local"}, "tcp://$DB_HOST:5432", "db.prod.svc.cluster.local:5432"),
        ({"PGHOST": "db-0.db"}, "tcp://$PGHOST:5432", "db-0.db:5432"),
        ({"ADDR": "db:5432"}, "tcp://$ADDR", "db:5432"),
        ({"DATABASE_URL": "postgres://u:p@ss@db/shop"}, "tcp://$DATABASE_URL", "db:5432"),
        ({"URL": "jdbc:postgresql://db.default:5432/shop?ssl=false"}, "tcp://$URL", "db.default:5432"),
        ({"MONGO": "mongodb://db:27017,other:27017/shop"}, "tcp://$MONGO", "db:27017"),
        ({"DSN": "u:p@tcp(db:5432)/shop"}, "tcp://$DSN", "db:5432"),
        ({"ConnectionStrings__Main": "Host=db;Port=5432;Database=x"}, "tcp://$ConnectionStrings__Main", "db:5432"),
        ({"JAVA_OPTS": "-Xmx1g -Durl=jdbc:postgresql://db:5432/x"}, "tcp://db:5432", "db:5432"),
    ],
)
def test_a_call_keeps_its_variable_and_its_mistake(env, url, address):
    [call] = infer([*server("api", env=env), *database()]).settings["Deployment/default/api"]["app"].calls
    found = call.address({"DB_PORT": "tcp://10.96.0.9:5432", **env})
    assert (call.url, f"{found.host}:{found.port}", call.source) == (url, address, next(iter(env)))


def test_other_addresses_are_no_calls():
    env = {
        "DB_HOST": "shop.abc.rds.amazonaws.com",
        "REDIS_HOST": "localhost",
        "HOST": "0.0.0.0",
        "API_URL": "http://shop.local/api",
        "ASSISTANT_ADDR": "assistant:80",
        "OTEL_EXPORTER_OTLP_ENDPOINT": "http://collector:4317",
        "DATABASE_URL": "sqlite:///data/shop.db",
        "MYSQL_HOST": "placeholder",
        "SELF_URL": "http://api",
    }
    assert calls(*server("api", env=env)) == {}


def test_secrets_files_and_arguments_name_calls():
    secret = manifest("v1", "Secret", "login", stringData={"DATABASE_URL": "postgres://u:p@db/x", "PASSWORD": "redis"})
    api, api_service = server("api", envFrom=[{"secretRef": {"name": "login"}}], args=["--cache", "redis:6379"])
    front, front_service = server("front", volumeMounts=[{"name": "conf", "mountPath": "/etc/nginx/conf.d"}])
    front["spec"]["template"]["spec"]["volumes"] = [{"name": "conf", "configMap": {"name": "conf"}}]
    conf = manifest("v1", "ConfigMap", "conf", data={"site.conf": "server {\n proxy_pass http://api:81;\n}"})
    assert calls(secret, conf, api, api_service, front, front_service, *database(), *CACHE) == {
        "api": ["tcp://$DATABASE_URL variable", "tcp://redis:6379 argument"],
        "front": ["http://api:81 file"],
    }


def test_a_cycle_loses_the_call_that_leads_back_to_the_users_entry():
    inner, outer = (
        server("inner", env={"A_URL": "http://outer"}),
        server("outer", is_exposed=True, env={"B_URL": "http://inner"}),
    )
    assert calls(*inner, *outer) == {"outer": ["http://$B_URL variable"]}


def test_a_silent_configuration_still_reaches_each_store():
    tool = server("adminer", image="adminer", env={"ADMINER_DEFAULT_SERVER": "db"})
    assert calls(*server("frontend", is_exposed=True), *server("backend"), *database(), *tool) == {
        "frontend": ["http://backend:80 uncalled"],
        "backend": ["tcp://db:5432 uncalled"],
        "adminer": ["tcp://$ADMINER_DEFAULT_SERVER:5432 variable"],
    }
    shops = *server("orders", is_exposed=True), *server("users", is_exposed=True)
    assert calls(*shops, *database("orders-db")) == {"orders": ["tcp://orders-db:5432 uncalled"]}
    assert calls(*server("blog", image="ghost:5"), *database()) == {"blog": ["tcp://db:5432 uncalled"]}


def test_weaker_evidence_chooses_among_equal_callers():
    login = [{"secretRef": {"name": "login"}}]
    store = deployment("db", "postgres:16", 5432, envFrom=login), service("db", 5432)
    rule = {"from": [{"podSelector": {"matchLabels": {"app": "two"}}}]}
    spec = {"podSelector": {"matchLabels": {"app": "redis"}}, "ingress": [rule]}
    policy = manifest("networking.k8s.io/v1", "NetworkPolicy", "cache", spec=spec)
    three, three_service = server("three", is_exposed=True)
    wait = {"name": "wait", "image": "busybox", "command": ["sh", "-c", "until nc -z queue 5672; do sleep 1; done"]}
    three["spec"]["template"]["spec"]["initContainers"] = [wait]
    queue = deployment("queue", "rabbitmq:3"), service("queue", 5672)
    others = *server("one", is_exposed=True, envFrom=login), *server("two", is_exposed=True)
    assert calls(*others, three, three_service, *store, *CACHE, *queue, policy) == {
        "one": ["tcp://db:5432 shared-configuration"],
        "two": ["tcp://redis:6379 network-policy"],
        "three": ["tcp://queue:5672 init-container"],
    }


@pytest.mark.parametrize(
    ("container", "ports"),
    [
        ({}, (8000,)),
        ({"port": 8000}, ()),
        ({"port": 5000, "readinessProbe": {"httpGet": {"port": 5000}}}, ()),
        ({"env": {"PORT": "5000"}}, (5000,)),
        ({"port": 80, "args": ["--port=8000"]}, (80, 8000)),
    ],
)
def test_a_target_port_is_opened_unless_the_container_contradicts_it(container, ports):
    found = infer([deployment("api", **container), service("api", 80, 8000)])
    assert found.settings["Deployment/default/api"]["app"].ports == ports


@pytest.mark.parametrize(
    ("image", "policy", "is_assumed", "is_local"),
    [
        ("shop-api:dev", "IfNotPresent", True, True),
        ("acme/shop:1", "Never", True, True),
        ("1.dkr.ecr.eu-west-1.amazonaws.com/shop:1", "Always", True, False),
        ("acme/shop:1", "Always", False, False),
        ("ngnix", "Always", False, False),
        ("nginx:1.277", "Always", False, False),
        ("shop:does-not-exist", "Always", False, False),
        ("<registry>/shop", "Always", False, False),
    ],
)
def test_only_a_plausible_image_is_assumed(image, policy, is_assumed, is_local):
    assert (image in infer([deployment("api", image, imagePullPolicy=policy)]).images) == is_assumed
    assert is_local_build({"image": image, "imagePullPolicy": policy}) == is_local


def test_no_guess_runs_into_a_network_policy():
    def only_from(name, client):
        rule = {"from": [{"podSelector": {"matchLabels": {"app": client}}}]}
        spec = {"podSelector": {"matchLabels": {"app": name}}, "ingress": [rule]}
        return manifest("networking.k8s.io/v1", "NetworkPolicy", name, spec=spec)

    shared = [{"configMapRef": {"name": "all"}}]
    objects = *server("frontend", is_exposed=True, envFrom=shared), *server("backend", envFrom=shared), *database()
    objects += (manifest("v1", "ConfigMap", "all", data={"DB_HOST": "db"}), only_from("backend", "proxy"))
    expected = {"backend": ["tcp://$DB_HOST:5432 variable"]}
    assert calls(*objects, only_from("db", "backend")) == expected
    assert calls(*objects, only_from("db", "misspelled")) == expected


def test_one_configmap_with_all_addresses_does_not_make_everything_call_everything():
    names, shared = ["cart", "orders", "users", "gateway"], [{"configMapRef": {"name": "all"}}]
    addresses = manifest("v1", "ConfigMap", "all", data={f"{name.upper()}_URL": f"http://{name}" for name in names})
    servers = [obj for name in names for obj in server(name, is_exposed=name == "gateway", envFrom=shared)]
    assert calls(addresses, *servers) == {"gateway": [f"http://${name.upper()}_URL variable" for name in names[:3]]}
