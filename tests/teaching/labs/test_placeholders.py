"""A placeholder takes a value's place on both sides, and leaves the syntax around it alone."""

from base64 import b64decode, b64encode

import pytest

from core.lib.confidential import ConfidentialValues
from core.teaching.placeholders import Placeholders
from tests.support.planted_faults import plant

__all__ = ["plant"]


def base64(text):
    return b64encode(text.encode()).decode()


def resource(kind, name="db", **fields):
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": "shop"}, **fields}


def secret(**values):
    return resource("Secret", data={key: base64(value) for key, value in values.items()})


def pod(**container):
    return resource("Pod", spec={"containers": [{"name": "app", "image": "postgres:17", **container}]})


def replaced(*objects):
    """Return the plain data of each Secret or ConfigMap, or the container of each Pod."""
    placeholders = Placeholders("secret-{}", objects, ())
    for obj in map(placeholders.object, objects):
        if obj["kind"] == "Secret":
            yield {key: b64decode(value).decode() for key, value in obj["data"].items()}
        else:
            yield obj.get("data") or obj["spec"]["containers"][0]


def test_equal_values_stay_equal_and_different_ones_differ():
    (data,) = replaced(secret(a="swordfish", b="s3cr3t!", c="", d="swordfish", e="swordfish\n", f="x7"))
    assert list(data.values()) == ["secret-1", "secret-2", "", "secret-1", "secret-1\n", "secret-3"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("redis://default:correcthorse@redis", "redis://default:secret-1@redis"),
        (base64("correcthorse"), base64("secret-1")),
        ("Basic " + base64("user:correcthorse"), "Basic " + base64("user:secret-1")),
        (b"correcthorse".hex(), b"secret-1".hex()),
    ],
)
def test_a_copy_gets_the_placeholder_in_its_encoding(text, expected):
    assert list(replaced(secret(a="correcthorse"), resource("ConfigMap", data={"b": text}))) == [
        {"a": "secret-1"},
        {"b": expected},
    ]


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (
            "postgres://app:p%40ss-4410@db.shop:5432/app?sslmode=disable",
            "postgres://app:secret-1@db.shop:5432/app?sslmode=disable",
        ),
        ("https://hooks.example.org/services/abc?code=qwertz", "https://secret-2/secret-3?code=secret-4"),
        ("postgres:p@ss-4410", "postgres:secret-1"),
        ("Bearer p@ss-4410", "Bearer secret-1"),
        (base64("p@ss-4410"), base64("secret-1")),
    ],
)
def test_a_value_keeps_its_structure(value, expected):
    assert list(replaced(secret(a="p@ss-4410", b=value))) == [{"a": "secret-1", "b": expected}]


def test_the_user_and_the_database_of_a_url_are_replaced_on_both_sides():
    server = pod(env=[{"name": "POSTGRES_USER", "value": "billing"}, {"name": "POSTGRES_DB", "value": "ledgerbook"}])
    data, container = replaced(secret(url="postgres://billing:hunter-2@db/ledgerbook"), server)
    assert data["url"] == "postgres://secret-1:secret-2@db/secret-3"
    assert [each["value"] for each in container["env"]] == ["secret-1", "secret-3"]


def test_programs_schemes_flags_and_settings_stay():
    settings = {"user": "postgres", "protocol": "http", "port": "5432", "peer": "db.shop.svc:80", "debug": "true"}
    arguments = ["postgres", "--verbose", "nslookup db; curl http://db"]
    data, container = replaced(secret(a="verbose", service="nslookup", **settings), pod(args=arguments))
    assert data == {"a": "secret-1", "service": "nslookup", **settings}
    assert container["args"] == arguments


@pytest.mark.parametrize("password", ["postgres", "abc", "hunter-2"])
def test_a_password_without_a_secret_is_replaced_on_both_sides(password):
    variables = {"DB_PASSWORD": password, "URL": f"postgres://postgres:{password}@db", "ALLOW_EMPTY_PASSWORD": "yes"}
    env = [{"name": name, "value": value} for name, value in variables.items()]
    (container,) = replaced(pod(env=env, args=["postgres", "--password", password]))
    assert [each["value"] for each in container["env"]] == ["secret-1", "postgres://postgres:secret-1@db", "yes"]
    assert container["args"] == ["postgres", "--password", "secret-1"]


def test_a_common_word_is_replaced_where_a_command_gives_it_as_a_password():
    commands = ["file pw.txt\nadmin\n", "cat <<E\nargs:\n- --requirepass\n- admin\nE", "kubectl get role admin"]
    shown = map(Placeholders("secret-{}", [secret(password="admin")], ()).text, commands)
    assert [each.count("admin") for each in shown] == [0, 0, 1]


def test_a_variable_can_name_a_secret():
    env = [{"name": "EXISTING_SECRET", "value": "db"}]
    assert list(replaced(secret(a="hunter-2"), pod(env=env)))[1]["env"] == env


def test_no_placeholder_is_itself_a_value():
    assert list(replaced(secret(a="secret-1"))) == [{"a": "secret-2"}]


def test_a_value_that_no_placeholder_can_stand_for_is_named():
    files = secret(conf="port 6379\nrequirepass hunter-2\n", dsn="host=db password=hunter-2", password="hunter-2")
    placeholders = Placeholders("secret-{}", [files], ())
    placeholders.object(files)
    assert list(placeholders.lost_keys(files)) == ["conf", "dsn"]


def test_an_unreadable_object_is_left_out(plant):
    plant(ConfidentialValues, "replace_in_object")
    objects = [resource("ConfigMap", "odd"), resource("Secret", data={"a": "?x"}), resource("ConfigMap")]
    placeholders = Placeholders("secret-{}", objects, ())
    assert list(map(placeholders.object, objects)) == [None, None, objects[2]]


@pytest.mark.parametrize(
    "script",
    [
        'echo "token: expired"; test -f expired',
        'echo "Bad token: renewing" >&2; touch renewing',
        "echo password: incorrect > status",
        'read -p "Password: " word; echo "thanks"',
        "MAX_TOKEN=4096 serve --buffer 4096",
    ],
)
def test_a_count_or_a_message_is_no_password(script):
    container = {"args": ["sh", "-c", script], "env": [{"name": "MAX_TOKEN", "value": "4096"}]}
    assert list(replaced(pod(**container))) == pod(**container)["spec"]["containers"]


@pytest.mark.parametrize(
    ("form", "password"),
    [
        ("DB_PASSWORD={} serve", "4096"),
        ("ADMIN_PASSWORD={} serve", "123456"),
        ("API_TOKEN={} serve", "swordfish"),
        ('echo "token: {}" > app.yaml', "swordfish"),
        ('echo "token: {}"', "Tr0ub4dor"),
        ('echo "password: {}"', "swordfish"),
    ],
)
def test_a_number_or_a_word_can_be_a_password(form, password):
    (container,) = replaced(pod(args=[form.format(password)]))
    assert container["args"] == [form.format("secret-1")]
