"""The filter finds a value in each encoding, and leaves the text around it whole."""

import html
import json
import shlex
from base64 import b64decode, b64encode, encodebytes, urlsafe_b64encode
from urllib.parse import quote, quote_plus, unquote

import pytest
import yaml

from core.lib.confidential import MASK, ConfidentialValues, Value, values_in_entry, values_in_object, values_in_text


def base64(text):
    return b64encode(text.encode()).decode()


def secret(**entries):
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "stringData": entries}


def texts(values):
    return {value.text for value in values}


ENCODINGS = {
    "plain": str,
    "base64": base64,
    "base64 with a newline": lambda text: base64(text + "\n"),
    "base64 after 1 byte": lambda text: base64(f":{text}!"),
    "base64 after 2 bytes": lambda text: base64(f"u:{text}!"),
    "base64 in a path": lambda text: "/v1/" + base64(text),
    "URL-safe base64": lambda text: urlsafe_b64encode(f"???>{text}".encode()).decode().rstrip("="),
    "wrapped base64": lambda text: encodebytes(("x " * 26 + text).encode()).decode().replace("\n", "\n    "),
    "double base64": lambda text: base64(base64(text)),
    "base64 of JSON": lambda text: base64(json.dumps({"a": text})),
    "base64 in a URL": lambda text: quote(base64(text), safe=""),
    "hex": lambda text: text.encode().hex(),
    "spaced hex": lambda text: text.encode().hex(" ").upper(),
    "percent": quote,
    "all percent": lambda text: "".join(f"%{byte:02x}" for byte in text.encode()),
    "double percent": lambda text: quote(quote(text)),
    "form": quote_plus,
    "JSON": json.dumps,
    "JSON in JSON": lambda text: json.dumps(json.dumps(text)),
    "Go's JSON": lambda text: json.dumps(text).replace("<", r"\u003c").replace("&", r"\u0026"),
    "YAML": lambda text: yaml.dump({"a": "word " * 15 + text}),
    "quoted YAML": lambda text: yaml.dump({"a": "word " * 14 + text}, default_style='"'),
    "shell": shlex.quote,
    "backslashes": lambda text: "".join(each if each.isalnum() else "\\" + each for each in text),
    "Python's bytes": lambda text: repr(text.encode()),
    "HTML": html.escape,
}


@pytest.mark.parametrize("encoding", ENCODINGS)
@pytest.mark.parametrize("value", ["correcthorse", "Tok-7731-madeUp", 'it\'s <a> "p&ß\\w/d" 100%+', "geheim🔑wört"])
def test_a_value_is_found_in_each_encoding(value, encoding):
    values = ConfidentialValues([value])
    text = f"before {ENCODINGS[encoding](value)} (after)"
    assert [span.value for span in values.find(text)] == [value]
    assert values.mask(text).startswith("before ")
    assert values.mask(text).endswith(" (after)")
    replaced = values.replace(text, lambda value: "stand-in-1")
    assert values.find(replaced) == ()
    assert ConfidentialValues(["stand-in-1"]).find(replaced)


@pytest.mark.parametrize(
    ("value", "text", "expected"),
    [
        ("info", "informer at info", "informer at •••"),
        ("word", r"mysql -pword a%20word \nword", r"mysql -p••• a%20••• \n•••"),
        ("hunter2", "xhunter2x aHVudGVyMg== aHVudGVyMgo=", "x•••x ••• •••"),
        ("Db-Host", "lookup db-host", "lookup •••"),
        ("http://me:sesame@web/hooks/T01", "GET /hooks/T01 sesame", "GET ••• •••"),
        ("http://me:sesame@web", "curl http://me:sesame@web", "curl http://•••"),
        ("first line\nsecond line", "bad: second line", "bad: •••"),
        ("0123456789abcdef", "012345… …cdef “0123456789”", "•••… …••• “•••”"),
        ("madeUp7731x", "bWFkZVVwNz…", "•••…"),
        ("a1b2c3d4e5f6g7h8i9j0", "a1b2c3d4e5f6g7 and d4e5f6g7h8i9j0", "••• and •••"),
        ("gopher", "gopher://a --gopher --image=gopher:1 gopher", "gopher://a --gopher --image=gopher:1 •••"),
        ("42", "42 Pods, NDI=, PASSWORD=42", "42 Pods, •••, PASSWORD=•••"),
        ("postgres", "postgres -c x postgres://postgres:postgres@db", "postgres -c x postgres://postgres:•••@db"),
        ("password", "--password=password", "--password=•••"),
        (" ", "a b", "a b"),
        ("unrelated", "Bearer eyJhbGciOi.e30.c2ln.", "Bearer •••"),
    ],
)
def test_a_mask_takes_only_the_value(value, text, expected):
    assert ConfidentialValues(values_in_entry("password", value)).mask(text) == expected


def test_many_values_give_the_same_result_as_one():
    values = ConfidentialValues(f"{number:x}-filler-{number}" for number in range(5000)).with_values(["hunter2"])
    assert values.mask("a hunter2, 1f4-filler-500 and 1f4-other") == "a •••, ••• and 1f4-other"


def test_a_placeholder_keeps_the_encoded_text_around_it():
    values = ConfidentialValues(["madeUp7731x", "other-Up"])
    header = values.replace("Basic " + base64("app:madeUp7731x:other-Up"), lambda value: f"<{len(value)}>")
    assert b64decode(header.removeprefix("Basic ")) == b"app:<11>:<8>"
    assert unquote(values.replace("made%55p7731x", lambda value: "a/b")) == "a/b"


def test_every_string_of_an_object_is_searched():
    def manifest(value, encoded):
        metadata = {"name": f"x-{value}", "labels": {value: value}, "annotations": {"a": f"redis://u:{value}@redis"}}
        return {"kind": "ConfigMap", "metadata": metadata, "data": {value: value}, "binaryData": {"a": encoded}}

    values = ConfidentialValues.of([secret(password="correcthorse"), manifest("correcthorse", "")])
    masked = values.mask_object(manifest("correcthorse", b64encode(b"\xff\0correcthorse\xfe").decode()))
    assert masked == manifest(MASK, b64encode(b"\xff\0" + MASK.encode() + b"\xfe").decode())


def test_settings_in_a_secret_do_not_damage_a_pod():
    def pod(password):
        variables = [{"name": "PGPASSWORD", "value": password}, {"name": "URL", "value": "http://shop-db:5432"}]
        container = {"image": "acme/ledger:17", "command": ["ledger", "--user", "postgres"], "env": variables}
        container["args"] = ["--password", password]
        spec = {"containers": [container | {"ports": [{"containerPort": 5432}]}], "restartPolicy": "Never"}
        return {"kind": "Pod", "metadata": {"name": "shop-db"}, "spec": spec}

    entries = {"user": "ledger", "password": "postgres", "protocol": "http", "host": "shop-db", "port": "5432"}
    values = ConfidentialValues.of([secret(**entries, a="Never", b="containers"), pod("postgres")])
    assert values.mask_object(pod("postgres")) == pod(MASK)


def test_a_name_that_appears_later_becomes_public():
    values = ConfidentialValues([Value("shop-db", "host"), Value("shop-pw", "password")])
    assert values.mask("shop-db shop-pw") == "••• •••"
    assert values.with_public(["shop-db", "shop-pw"]).mask("shop-db shop-pw") == "shop-db •••"


def test_binary_data_is_found():
    data = bytes(range(128, 160))
    values = ConfidentialValues(values_in_object({"data": {"key": b64encode(data).decode()}}))
    assert values.mask(f"{b64encode(data).decode()} {data.hex()}") == "••• •••"


@pytest.mark.parametrize(
    "fields",
    [
        {"data": {"a": base64("correcthorse\n")}},
        {"data": {"a": "correcthorse"}},
        {"data": "correcthorse"},
        {"data": [{"a": base64(base64("correcthorse"))}]},
        {"stringData": {"url": "postgres://app:correct%68orse@db/app"}},
        {"stringData": {"dsn": "app:correcthorse@tcp(db:3306)/app"}},
        {"stringData": {"dsn": "Server=db;Password=correcthorse;"}},
        {"stringData": {"env": "MODE=on\nexport PW='correcthorse'\n"}},
        {"stringData": {"redis.conf": "port 6379\nrequirepass correcthorse\n"}},
        {"stringData": {".dockerconfigjson": json.dumps({"auths": {"r": {"auth": base64("me:correcthorse")}}})}},
    ],
)
def test_the_password_of_a_secret_is_collected(fields):
    assert "correcthorse" in texts(values_in_object({"kind": "Secret"} | fields))
    assert values_in_object({"kind": "ConfigMap"} | fields) == set()


@pytest.mark.parametrize(
    "text",
    [
        "kubectl create secret generic db --from-literal=a=made-Up7 --dry-run=client",
        "kubectl create secret generic db --from-literal a='made'-\"Up7\"",
        "A=made-Up7; kubectl create secret generic db --from-literal=a=$A",
        "kubectl create secret docker-registry r --docker-password made-Up7",
        """kubectl patch secret db -p '{"stringData": {"a": "made-Up7"}}'""",
        "kind: Secret\ndata: {a: made-Up7}",
        f"data:\n  a: {base64('made-Up7')}\nkind: Secret",
        "kind: Secret\ndata:\n  a: $(echo -n made-Up7 | base64)",
        "mysql -u root -pmade-Up7",
        "kubectl run pg --env=POSTGRES_PASSWORD=made-Up7",
    ],
)
def test_a_value_that_a_text_tries_to_write_is_collected(text):
    assert "made-Up7" in texts(values_in_text(text))


@pytest.mark.parametrize(
    "text",
    [
        "kubectl create configmap c --from-literal=color=turquoise",
        "kubectl create secret generic db --from-literal=a=$A --from-literal=b=$(date)",
        "kubectl create token default",
        "password:  11 bytes",
        "automountServiceAccountToken: false",
    ],
)
def test_other_text_has_no_value(text):
    assert values_in_text(text) == set()
