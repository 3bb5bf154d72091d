"""The API server records what any client sends for a Secret that it does not store."""

from base64 import b64encode

import pytest

from core.models.secret_attempts import attempts_in

SECRETS = "/api/v1/namespaces/default/secrets"
VALUE = "madeUp-7731x"
SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}}
VALID = SECRET | {"data": {"word": b64encode(VALUE.encode()).decode()}}


def recorded(cluster):
    return {value.text for value in attempts_in(cluster.pk).values}


@pytest.mark.parametrize(
    ("query", "body"),
    [
        ("?dryRun=All", VALID),
        ("?dryRun=All", SECRET | {"stringData": {"word": VALUE}}),
        ("", SECRET | {"data": {"word": VALUE}}),
        ("", SECRET | {"data": [VALUE]}),
        ("", VALID | {"type": "kubernetes.io/tls"}),
        ("?fieldValidation=Strict", SECRET | {"stringdata": {"word": VALUE}}),
        ("?fieldValidation=Strict", SECRET | {"metadata": {"name": "db", "stringData": {"word": VALUE}}}),
    ],
)
def test_a_refused_object_or_a_dry_run(api, cluster, query, body):
    api.post(SECRETS + query, body)
    assert api.get(f"{SECRETS}/db").code == 404
    assert VALUE in recorded(cluster)


@pytest.mark.parametrize(
    ("body", "media_type"),
    [
        ({"stringData": {"word": VALUE}}, "application/merge-patch+json"),
        ([{"op": "add", "path": "/data/word", "value": VALUE}], "application/json-patch+json"),
        (f'{{"data": {{"word": "{VALUE}"}}'.encode(), "application/merge-patch+json"),
    ],
)
def test_a_refused_patch(api, cluster, body, media_type):
    assert api.patch(f"{SECRETS}/db", body, media_type).code in (400, 404)
    assert VALUE in recorded(cluster)


def test_a_forbidden_write_counts_unless_it_is_anonymous(alice, anonymous, cluster):
    assert anonymous.post(SECRETS, VALID).code == 403
    assert recorded(cluster) == set()
    assert alice.post(SECRETS, VALID).code == 403
    assert VALUE in recorded(cluster)
