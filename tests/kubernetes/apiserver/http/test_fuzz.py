"""Requests made at random out of our own schemas: objects that are nearly right get further than noise does.

Each seed is a small life of every kind: create, replace, four kinds of patch, subresources, lists and deletes, with odd
options. Whatever is sent, the answer is less than 500 and comes at once.
"""

import random
from typing import Any
from urllib.parse import quote

import orjson
import pytest

from core.lib.kube.definitions import Definition, definition_of, resolve
from core.lib.kube.resources import TABLE, Resource
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.soak import cases
from tests.support.work import costing_less_than

DEPTH_MAX = 7

WORDS = [
    "a",
    "web",
    "default",
    "kube-system",
    "1",
    "80",
    "TCP",
    "cpu",
    "100m",
    "25%",
    "10.96.0.9",
    "*/5 * * * *",
    "Always",
]
ODD_WORDS = [
    "",
    "A_b",
    "x" * 300,
    "a/b/c",
    "é",
    "-",
    "..",
    "%",
    "{}",
    "2026-01-01T00:00:00Z",
    "9" * 40,
    "None",
    "a\nb",
    "٣",
]
ODD = [
    None,
    True,
    False,
    0,
    -1,
    2**31,
    2**63 - 1,
    -(2**63),
    1.5,
    1e300,
    "",
    [],
    {},
    [None],
    {"": ""},
    [[[]]],
    {"a": {"b": []}},
]
PATCHES = ["json-patch+json", "merge-patch+json", "strategic-merge-patch+json", "apply-patch+yaml"]
DIRECTIVES = ["$patch", "$retainKeys", "$setElementOrder/containers", "$deleteFromPrimitiveList/finalizers"]
POINTERS = [
    "",
    "/",
    "/metadata",
    "/metadata/labels",
    "/spec",
    "/spec/-",
    "/spec/replicas",
    "/data/a",
    "/metadata/name/0",
    "/~2",
]
QUERIES = {
    "limit": ["0", "1", "-1", "99999999999999999999", "x"],
    "continue": ["x", "eyJ2IjoibWV0YS5rOHMuaW8vdjEiLCJydiI6MSwic3RhcnQiOiIvYSJ9", "eyJ2IjoxfQ", "bnVsbA"],
    "resourceVersion": ["0", "1", "9", "-1", "x", "18446744073709551616"],
    "resourceVersionMatch": ["Exact", "NotOlderThan", "Foo"],
    "labelSelector": ["a=b", "a in (b,c)", "!a", "a in (", "a,,b", "=,", "a>1", "a notin ()", "a" * 2000],
    "fieldSelector": ["metadata.name=a", "status.phase!=x", "spec.x=1", "=", "metadata.name=a,metadata.name=b", "\\,"],
    "dryRun": ["All", "", "x"],
    "fieldValidation": ["Strict", "Ignore", "Warn", "x"],
    "fieldManager": ["me", "", "x" * 200],
    "force": ["true", "x"],
    "gracePeriodSeconds": ["0", "-5", "9999999999", "x"],
    "propagationPolicy": ["Foreground", "Orphan", "x"],
    "orphanDependents": ["true", "false"],
    "pretty": ["1"],
    "includeObject": ["None", "Object", "x"],
}
ACCEPT = ["application/json", "application/yaml", "application/json;as=Table;v=v1;g=meta.k8s.io", "*/*"]
ODD_ACCEPT = ["*/*;q=x", "text/html", ";;", "application/json;as=Table;v=v9;g=x"]


class Fuzz:
    """Values made from schemas by one seed; `odds` is how often something else than the schema's own comes out."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.odds = self.random.choice([0.0, 0.02, 0.1])

    def is_odd(self) -> bool:
        return self.random.random() < self.odds

    def word(self) -> str:
        return self.random.choice(ODD_WORDS if self.is_odd() else WORDS)

    def value(self, schema: Definition, depth: int = 0) -> Any:
        if self.is_odd():
            return self.random.choice(ODD)
        known = resolve(schema)
        if "enum" in known:
            return self.random.choice(known["enum"])
        kind = known.get("type", "object" if "properties" in known else "string")
        kind = kind if isinstance(kind, str) else kind[0]
        if kind == "array":
            length = 0 if depth > DEPTH_MAX else self.random.choice([0, 1, 1, 2])
            return [self.value(known.get("items", {}), depth + 1) for _ in range(length)]
        if kind == "object":
            return self.fields(known, depth)
        if kind in ("integer", "number"):
            return self.random.choice([0, 1, 3, 80, 8080, 30000])
        return self.random.choice([True, False]) if kind == "boolean" else self.word()

    def fields(self, known: Definition, depth: int) -> dict[str, Any]:
        properties, others = known.get("properties", {}), known.get("additionalProperties")
        required = known.get("required", ())
        chance = 0.0 if depth > DEPTH_MAX else 0.25
        made = {
            name: self.value(field, depth + 1)
            for name, field in properties.items()
            if (name in required and not self.is_odd()) or self.random.random() < chance
        }
        if isinstance(others, dict) and self.random.random() < 0.7:
            made[self.word()] = self.value(others, depth + 1)
        if self.is_odd():
            made[self.random.choice([*DIRECTIVES, "bogus"])] = self.random.choice(ODD)
        return made

    def obj(self, row: Resource, name: str) -> dict[str, Any]:
        made = self.value(definition_of(row))
        if not isinstance(made, dict):
            return {}
        made |= {"apiVersion": row.api_version, "kind": row.kind}
        meta = made.get("metadata")
        if not self.is_odd():
            made["metadata"] = {
                key: meta[key] for key in ("labels", "annotations") if isinstance(meta, dict) and key in meta
            }
            made["metadata"]["name"] = name
        return made

    def patch(self, row: Resource, kind: str) -> Any:
        if kind != "json-patch+json":
            return self.obj(row, "a")
        known = definition_of(row).get("properties", {})
        return [
            {
                "op": self.random.choice(["add", "remove", "replace", "move", "copy", "test", "x"]),
                "path": self.random.choice(POINTERS),
                "from": self.random.choice(POINTERS),
                "value": self.value(self.random.choice(list(known.values()) or [{}]), 3),
            }
            for _ in range(self.random.choice([0, 1, 3]))
        ]

    def query(self) -> str:
        names = self.random.sample(sorted(QUERIES), self.random.choice([0, 0, 0, 1, 3]))
        return "&".join(
            ["fieldManager=me", *(f"{name}={quote(self.random.choice(QUERIES[name]))}" for name in names)][
                self.is_odd() :
            ]
        )

    def accept(self) -> str:
        return self.random.choice(ODD_ACCEPT if self.is_odd() else ACCEPT)


def home(row: Resource) -> str:
    root = f"/apis/{row.api_version}" if row.group else f"/api/{row.version}"
    return f"{root}/namespaces/default/{row.plural}" if row.namespaced else f"{root}/{row.plural}"


def life(fuzz: Fuzz, row: Resource) -> list[tuple[str, str, Any, str]]:
    """Requests for one kind: method, path, body, content type."""
    path, json = home(row), "application/json"
    kinds = [fuzz.random.choice(PATCHES) for _ in range(2)]
    below = fuzz.random.choice([*row.subresources, "nope"])
    return [
        ("POST", path, fuzz.obj(row, "a"), json),
        *(("PATCH", f"{path}/a", fuzz.patch(row, kind), f"application/{kind}") for kind in kinds),
        ("PUT", f"{path}/a", fuzz.obj(row, "a"), json),
        ("PATCH", f"{path}/a/{below}", fuzz.patch(row, kinds[0]), f"application/{kinds[0]}"),
        (fuzz.random.choice(["PUT", "POST"]), f"{path}/a/{below}", fuzz.value({}), json),
        ("GET", path, None, json),
        ("DELETE", f"{path}/a", fuzz.random.choice([None, *ODD, {"preconditions": {"uid": 1}}]), json),
    ]


@pytest.mark.parametrize("seed", cases(1, 500))
def test_requests_out_of_the_schemas_are_answered_with_less_than_500(api: Client, seed: int) -> None:
    fuzz = Fuzz(seed)
    for row in TABLE:
        for method, path, body, kind in life(fuzz, row):
            headers = {"content-type": kind, "accept": fuzz.accept(), "user-agent": fuzz.word() or "x"}
            asked = f"{path}?{fuzz.query()}"
            try:
                sent = None if body is None else orjson.dumps(body)
                with costing_less_than(200):
                    reply = api.request(
                        method, asked, sent, {name: quote(value, "/;=*+.,") for name, value in headers.items()}
                    )
            except Exception as error:
                pytest.fail(f"seed {seed}: {method} {asked} {kind} {body}: {error!r}")
            shown = f"seed {seed}: {method} {asked} {kind} {orjson.dumps(body).decode()[:2000]}: {reply.body[:500]!r}"
            # A revision that is not there yet is answered as the real server does: 504, ask again.
            assert reply.code < 500 or (reply.code == 504 and "resourceVersion" in asked), shown
