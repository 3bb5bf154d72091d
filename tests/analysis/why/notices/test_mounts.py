"""Volumes that no container mounts, and mounts that a server does not use."""

from dataclasses import replace

import pytest

from core.analysis.why.notices.table import notices_of
from core.lib.kube.objects import Obj
from tests.support.analysis.incidents.manifests import claim, manifest, workload
from tests.support.analysis.why.notices import noticed
from tests.support.analysis.why.quotations import is_quoted
from tests.support.web.dashboard.scene import scene

CLAIM = "{name: v, persistentVolumeClaim: {claimName: data}}"
SETTINGS = "{name: v, configMap: {name: settings}}"
TEMPLATE = "volumeClaimTemplates: [{metadata: {name: v}, spec: {}}]"
SITE = "server { listen 8080; }"
MAIN = "events {} http { server { listen 8080; } }"
FROM_SECRET = "envFrom: [{secretRef: {name: login}}]"


def mounting(image: str, path: str, more: str = "", volume: str = CLAIM, mount: str = "") -> Obj:
    container = f"image: '{image}', volumeMounts: [{{name: v, mountPath: {path}, {mount}}}], {more}"
    return workload("app", container, f"volumes: [{volume}]")


def configured(image: str, path: str, files: dict[str, str], more: str = "", mount: str = "") -> list[Obj]:
    return [mounting(image, path, more, SETTINGS, mount), manifest("ConfigMap", "settings") | {"data": files}]


def with_main_file(main: str, path: str) -> list[Obj]:
    mounts = f"{{name: v, mountPath: {path}}}, {{name: m, mountPath: /etc/nginx/nginx.conf, subPath: main}}"
    return [
        workload("app", f"volumeMounts: [{mounts}]", f"volumes: [{SETTINGS}, {{name: m, configMap: {{name: m}}}}]"),
        manifest("ConfigMap", "settings") | {"data": {"a.conf": SITE}},
        manifest("ConfigMap", "m") | {"data": {"main": main}},
    ]


def secret(key: str) -> Obj:
    return manifest("Secret", "login") | {"data": {key: "L3Zhci9kYXRh"}}


def view_with(objects: list[Obj]):
    return scene(*(each | {"metadata": each["metadata"] | {"namespace": "default"}} for each in objects))


NOTICED = {
    "no mount": ([workload(pod=f"volumes: [{CLAIM}]")], "No container mounts the volume v"),
    "claim template": (
        [workload(kind="StatefulSet", spec=TEMPLATE)],
        "No container mounts the claim template v … "
        "Use the name v in the volumeMounts of the container that writes the data.",
    ),
    "replaced claim": (
        [
            workload("web", "volumeMounts: [{name: v, mountPath: /v}]", f"volumes: [{CLAIM}]", "StatefulSet", TEMPLATE),
            claim("data"),
        ],
        "do not use the claim data, because the claim template v replaces",
    ),
    "postgres": ([mounting("postgres:16", "/var/data")], "/var/lib/postgresql/data, but the volume v is mounted at"),
    "postgres 18": ([mounting("postgres:18", "/var/lib/postgresql/data")], "data in /var/lib/postgresql/18/docker"),
    "postgres with a login": (
        [mounting("postgres:16", "/var/data", FROM_SECRET), secret("POSTGRES_PASSWORD")],
        "mountPath: /var/lib/postgresql/data and subPath: pgdata. Back up the data first",
    ),
    "PGDATA elsewhere": (
        [mounting("postgres:16", "/var/lib/postgresql/data", "env: [{name: PGDATA, value: /pgdata}]")],
        "keeps its data in /pgdata",
    ),
    "mysql with an option": ([mounting("mysql:8", "/data", "args: [--skip-name-resolve]")], "at /var/lib/mysql."),
    "mariadb below its directory": ([mounting("mariadb:11", "/var/lib/mysql/data")], "at /var/lib/mysql."),
    "mongo": ([mounting("mongo:7", "/var/lib/mongodb", "command: [mongod, --bind_ip_all]")], "at /data/db."),
    "redis": ([mounting("redis:7", "/var/lib/redis", "args: [--appendonly, 'yes']")], "Mount the volume at /data."),
    "rabbitmq": ([mounting("rabbitmq:3", "/data")], "its data in /var/lib/rabbitmq/mnesia"),
    "elasticsearch": ([mounting("elasticsearch:8.13.0", "/data")], "its data in /usr/share/elasticsearch/data"),
    "cassandra": ([mounting("cassandra:4", "/data")], "its data in /var/lib/cassandra"),
    "zookeeper": ([mounting("zookeeper:3.9", "/var/lib/zookeeper")], "its data in /data"),
    "nginx site": (
        configured("nginx", "/etc/nginx/sites-enabled", {"a.conf": SITE}),
        "nginx does not read /etc/nginx/sites-enabled/a.conf … "
        "It reads /etc/nginx/nginx.conf … , which includes /etc/nginx/conf.d/*.conf",
    ),
    "nginx suffix": (
        configured("nginx", "/etc/nginx/conf.d", {"site": SITE}),
        "Mount the file with mountPath: /etc/nginx/conf.d/default.conf and subPath: site",
    ),
    "nginx main": (configured("nginx", "/etc/config", {"nginx.conf": MAIN}), "mountPath: /etc/nginx/nginx.conf and"),
    "nginx template": (
        configured("nginx", "/etc/nginx/templates", {"a.template": SITE}),
        "mountPath: /etc/nginx/templates/default.conf.template and",
    ),
    "nginx include": (with_main_file(MAIN, "/etc/nginx/conf.d"), "has no include for it"),
    "httpd": (configured("httpd", "/etc/httpd/conf", {"httpd.conf": ""}), "/usr/local/apache2/conf/httpd.conf"),
    "redis file": (
        configured("redis", "/etc/redis", {"redis.conf": ""}),
        "It reads a configuration file only if its first argument names one … "
        "Start it with the command redis-server /etc/redis/redis.conf.",
    ),
    "nginx pages": ([mounting("nginx", "/var/www/html")], "Mount the volume at /usr/share/nginx/html."),
    "httpd pages": (configured("httpd", "/html", {"index.html": "Hi"}), "default page from /usr/local/apache2/htdocs"),
}
QUIET = {
    "init container": [
        workload(pod=f"volumes: [{CLAIM}], initContainers: [{{name: a, volumeMounts: [{{name: v, mountPath: /v}}]}}]")
    ],
    "device": [workload("web", "volumeDevices: [{name: v, devicePath: /dev/v}]", kind="StatefulSet", spec=TEMPLATE)],
    "injected container": [
        workload(pod=f"volumes: [{CLAIM}]"),
        manifest("Pod", "web-0", "spec: {containers: [{name: agent, image: a, volumeMounts: [{name: v}]}]}")
        | {"metadata": {"name": "web-0", "labels": {"app": "web"}, "ownerReferences": [{"controller": True}]}},
    ],
    "no volume": [workload("db", "image: postgres")],
    "data directory": [mounting("postgres:16", "/var/lib/postgresql/data/")],
    "its parent": [mounting("mongo:7", "/data")],
    "PGDATA": [mounting("postgres:16", "/var/data", "env: [{name: PGDATA, value: /var/data/pg}]")],
    "PGDATA in a Secret": [mounting("postgres:16", "/var/data", FROM_SECRET), secret("PGDATA")],
    "PGDATA in a ConfigMap": [
        mounting("postgres:16", "/var/data", "envFrom: [{configMapRef: {name: env}}]"),
        manifest("ConfigMap", "env", "data: {PGDATA: /var/data}"),
    ],
    "option": [mounting("mysql:8", "/data", "args: [--datadir, /data/mysql]")],
    "configuration file": [mounting("mongo:7", "/store", "args: [--config, /store/mongod.conf]")],
    "redis directory": [mounting("redis:7", "/store", "args: [--dir, /store]")],
    "redis with its file": [mounting("redis:7", "/store", "command: [redis-server, /store/redis.conf]")],
    "script": [mounting("postgres:16", "/var/data", "command: [sh, -c, 'pg_dump > /var/data/dump']")],
    "backup": [mounting("mysql:8", "/backup")],
    "first scripts": [mounting("mysql:8", "/docker-entrypoint-initdb.d")],
    "other vendor": [mounting("bitnami/postgresql:16", "/bitnami/postgresql")],
    "nginx site": configured("nginx", "/etc/nginx/conf.d", {"a.conf": SITE, "b.conf.off": SITE}),
    "nginx main": configured("nginx", "/etc/nginx/nginx.conf", {"main": MAIN}, mount="subPath: main"),
    "nginx template": configured("nginx", "/etc/nginx/templates", {"a.conf.template": SITE}),
    "nginx option": configured("nginx", "/c", {"main": MAIN}, "command: [nginx, -c, /c/main]"),
    "nginx include": with_main_file("http { include sites/*; }", "/etc/nginx/sites"),
    "redis file": configured("redis", "/etc/redis", {"redis.conf": ""}, "args: [/etc/redis/redis.conf]"),
    "pages": configured("nginx", "/usr/share/nginx/html", {"index.html": "Hi"}),
    "other files": configured("nginx", "/etc/config", {"color": "blue"}),
}


@pytest.mark.parametrize(("objects", "expected"), NOTICED.values(), ids=NOTICED)
def test_a_mount_without_effect_is_named(objects: list[Obj], expected: str) -> None:
    [text] = noticed(view_with(objects))
    assert is_quoted(text, expected), text


@pytest.mark.parametrize("objects", QUIET.values(), ids=QUIET)
def test_a_mount_that_can_have_an_effect_is_not_named(objects: list[Obj]) -> None:
    assert noticed(view_with(objects)) == []


def test_a_mount_with_one_plausible_place_has_a_correction() -> None:
    corrected = {}
    for name, (objects, _) in NOTICED.items():
        if correction := notices_of(view_with(objects))[0].clause.mismatch.correction:
            corrected[name] = [value for _, value in correction.values]
    assert corrected == {
        "postgres": ["/var/lib/postgresql/data", "pgdata"],
        "postgres 18": ["/var/lib/postgresql"],
        "postgres with a login": ["/var/lib/postgresql/data", "pgdata"],
        "PGDATA elsewhere": ["/pgdata", "pgdata"],
        "mysql with an option": ["/var/lib/mysql"],
        "mariadb below its directory": ["/var/lib/mysql"],
        "mongo": ["/data/db"],
        "redis": ["/data"],
        "rabbitmq": ["/var/lib/rabbitmq/mnesia"],
        "elasticsearch": ["/usr/share/elasticsearch/data"],
        "cassandra": ["/var/lib/cassandra"],
        "zookeeper": ["/data"],
        "nginx site": ["/etc/nginx/conf.d/default.conf", "a.conf"],
        "nginx suffix": ["/etc/nginx/conf.d/default.conf", "site"],
        "nginx main": ["/etc/nginx/nginx.conf", "nginx.conf"],
        "nginx template": ["/etc/nginx/templates/default.conf.template", "a.template"],
        "nginx pages": ["/usr/share/nginx/html"],
        "httpd pages": ["/usr/local/apache2/htdocs"],
    }


def test_a_read_only_visitor_does_not_learn_a_directory_from_a_setting() -> None:
    assert noticed(replace(view_with(NOTICED["PGDATA elsewhere"][0]), is_shared=True)) == []
    assert noticed(replace(view_with(NOTICED["postgres"][0]), is_shared=True))
