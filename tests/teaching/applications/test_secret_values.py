"""No value of a Secret is stored, and the application still works."""

import gzip
import json
import pickle
from base64 import b64decode, b64encode

import pytest
import yaml
from django.db import connection

from core.analysis.resilience.manifests import Document, Manifests, read_files
from core.analysis.resilience.results import Assumption
from core.lib.kube.wellknown import LAST_APPLIED
from core.lib.kubeadm import pki
from core.simulator.engine.history import forks
from core.simulator.jobs.protocol import LOCAL
from core.teaching.applications.assumptions import assumptions_of
from core.teaching.applications.opening import open_application
from core.teaching.applications.secret_values import without_secret_values
from core.teaching.scripts.virtual_cluster import START
from tests.support.teaching.applications import QUIZ, imported, quiz_with, workload

PAIR = pki.new_authority("shop.example", "test", START)
SERVICE = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "db"}, "spec": {"ports": [{"port": 5432}]}}


def encoded(text):
    return b64encode(text.encode()).decode()


def secret(name, **fields):
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, **fields}


def replaced(**entries):
    text = yaml.dump_all([secret("login", stringData=entries), SERVICE])
    manifests = without_secret_values(read_files({"all.yaml": text.encode()}), START)
    return {key: b64decode(value).decode() for key, value in manifests.documents[0].obj["data"].items()}


@pytest.mark.parametrize(
    "form",
    [
        "postgres://{user}:{password}@db:5432/{name}?sslmode=disable",
        "postgres://{user}:{password}@dbb.default.svc:5432/{name}",
        "mysql://{user}:{password}@x7k2p9qa.rds.example.com/{name}",
        "mongodb://{user}:{password}@db-0.db:27017,db-1.db:27017/{name}",
        "{user}:{password}@tcp(db:3306)/{name}",
        "Server=db;Database={name};User Id={user};Password={password}",
        "host=db user={user} password={password}",
        "DB_HOST=db\nDB_PASSWORD={password}",
    ],
)
def test_a_connection_string_keeps_its_address_and_matches_the_other_values(form):
    values = {"user": "quizmaster", "password": "c0rrect-horse", "name": "questions"}
    result = replaced(url=form.format(**values), **values)
    url = result.pop("url")
    assert url == form.format(**result)
    assert len({*result.values(), *values.values()}) == 6


def test_only_the_addresses_of_services_stay():
    result = replaced(target="db:5432", port="5432", host="x.example.org:99", other_host="dbb", password="db")
    assert (result["target"], result["port"]) == ("db:5432", "5432")
    assert result["host"].endswith(".example.com:99")
    assert result["other_host"] == "dbb"  # too short to tell anything
    assert result["password"].startswith("secret")


def test_a_common_word_is_replaced_where_a_command_gives_it_as_a_password():
    container = {"name": "db", "image": "mysql:8", "command": ["mysql", "-uroot", "-proot"]}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db"}, "spec": {"containers": [container]}}
    text = yaml.dump_all([secret("login", stringData={"password": "root"}), pod])
    login, pod = (each.obj for each in without_secret_values(read_files({"a.yaml": text.encode()}), START).documents)
    password = b64decode(login["data"]["password"]).decode()
    assert pod["spec"]["containers"][0]["command"] == ["mysql", "-uroot", f"-p{password}"] != container["command"]


def test_a_certificate_is_replaced_by_one_for_the_same_host():
    result = replaced(**{"tls.crt": PAIR.certificate, "tls.key": PAIR.key})
    assert pki.check_pair(result["tls.crt"], result["tls.key"]).profile.hosts == ("shop.example",)
    assert result["tls.key"] != PAIR.key


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    ("password", "expected"), [("only-an-example", "login succeeded"), ("another-example", "authentication failed")]
)
def test_a_login_works_only_if_it_did(password, expected):
    env = f"{{name: URL, value: 'postgres://postgres:{password}@db/postgres'}}, {{name: POSTGRES_PASSWORD, value: x}}"
    with imported(
        {"db.yaml": QUIZ["db.yaml"], "client.yaml": workload("client", "postgres:16", 5432, env=env)}
    ) as cluster:
        result = cluster.shell("""kubectl exec deploy/client -- sh -c 'psql "$URL" -c "select 1"'""")
        assert expected in result.output


@pytest.mark.django_db(transaction=True)
def test_no_value_is_stored_or_exported():
    values = [f"v{number}-Zq8wXk2p" for number in range(11)]
    exported = secret("exported", data={"token": encoded(values[1])})
    exported["metadata"]["annotations"] = {LAST_APPLIED: json.dumps(secret("exported", stringData={"old": values[2]}))}
    login = json.dumps({"auths": {"registry.example": {"auth": encoded(f"robot:{values[3]}")}}})
    objects = [
        exported,
        secret("pull", type="kubernetes.io/dockerconfigjson", data={".dockerconfigjson": encoded(login)}),
        secret("tls", type="kubernetes.io/tls", stringData={"tls.crt": PAIR.certificate, "tls.key": PAIR.key}),
        secret("release", type="helm.sh/release.v1", data={"release": encoded(values[4])}),
        secret("not-base64", data={"password": values[5]}),
        secret("not-a-map", data=values[6]),
        secret("unknown-field", strinData={"password": values[7]}),
        secret("lower-case", stringData={"password": values[8]}) | {"kind": "secret"},
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}, "data": {"url": f"a://u:{values[0]}@db"}},
        SERVICE | {"metadata": {"name": "bad"}, "spec": {"type": values[0]}},
    ]
    files = quiz_with("db.yaml", "only-an-example", values[0]) | {"more.yaml": yaml.dump_all(objects)}
    files["broken.yaml"] = f"apiVersion: v1\nkind: Secret\nmetadata: {{name: x}}\nstringData:\n  a: *{values[9]}\n"
    files["nameless.yaml"] = f"apiVersion: v1\nkind: Secret\nmetadata: {{}}\nstringData: {{a: {values[10]}}}\n"
    manifests = read_files({name: text.encode() for name, text in files.items()})
    cluster = open_application(manifests, requester=LOCAL)

    assert len({(each.file, each.line) for each in assumptions_of(cluster).invalid}) >= 7
    stored = [pickle.dumps(without_secret_values(manifests, START)), gzip.decompress(forks.pack(cluster))]
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names():
            cursor.execute(f'SELECT * FROM "{table}"')
            stored.append(repr(cursor.fetchall()).encode())
    content = b"".join(stored)
    assert b"quiz-api:dev" in content
    texts = [*values, login, PAIR.key, PAIR.key.splitlines()[1]]
    assert [text for text in texts if text.encode() in content or encoded(text).encode() in content] == []


@pytest.mark.parametrize("padding", ["=", "=="])
def test_a_line_of_base64_is_no_name_of_a_setting(padding):
    secret = {"kind": "Secret", "metadata": {"name": "env"}, "stringData": {"env": f"DB=db\nZq7kXw2mAA{padding}\n"}}
    service = {"kind": "Service", "metadata": {"name": "db"}}
    manifests = Manifests(tuple(Document({"apiVersion": "v1", **each}) for each in (secret, service)))
    stored = without_secret_values(manifests, 0).documents[0].obj["data"]["env"]
    assert b64decode(stored).split() == [b"DB=db"]


def test_a_value_that_is_a_word_of_the_notice_leaves_the_notice_whole():
    text = yaml.dump(secret("login", stringData={"password": "placeholder"}))
    (notice,) = without_secret_values(read_files({"all.yaml": text.encode()}), START).assumptions
    assert notice.text == "The values of 1 Secret are replaced with placeholders."


@pytest.mark.parametrize("word", ["placeholder", "file", "skipped", "definition", "defined"])
def test_a_value_is_replaced_only_where_a_note_quotes_the_input(word):
    def notes(password):
        first, second = (secret("login", stringData={"password": password, "config": text}) for text in ("", "a\nb"))
        files = {"all.yaml": yaml.dump_all([first, second]).encode(), "values.yaml": b"a: 1"}
        manifests = without_secret_values(read_files(files), START)
        return manifests.assumptions, manifests.skipped

    assert notes(word) == notes("c0rrect-horse")


@pytest.mark.parametrize("value", ["render", "Helm cannot", "chart: no"])
def test_a_value_that_a_note_quotes_is_replaced(value):
    note = Assumption(f"Helm cannot render this chart: no {value}")
    manifests = Manifests((Document(secret("login", stringData={"password": value})),), untested=(note,))
    (shown,) = without_secret_values(manifests, START).untested
    assert shown.text.startswith("Helm cannot render this ")
    assert value not in shown.text.removeprefix("Helm cannot render")
