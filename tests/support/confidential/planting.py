"""Draws values of Secrets from a seed, and the commands that repeat them in the string fields of other objects."""

import json
import shlex
from base64 import b64encode, urlsafe_b64encode
from collections.abc import Callable, Iterator
from itertools import cycle, product
from random import Random
from typing import Any, NamedTuple
from urllib.parse import quote, quote_plus

import yaml

TOKEN_START = "eyJhbGciOi"  # of every ServiceAccount token
CARRIER = "carrier"  # the name of the objects that repeat the values
TEXT, BINARY = "TEXT", "BINARY"  # these mark the fields that can get a value
SHAPES = {
    "word": "{}",
    "token": "Tok-{}-77",
    "symbols": "{}&\"p w/+%'?>",
    "in_url": "{}-4410",
    "pull": "{}.pull",
    "deleted": "{}_old",
    "dry_run": "{}7731x",
    "rejected": "{}-Up7731x",
}
"""Each value has one random word, which the detector finds."""


def base64(text: str) -> str:
    return b64encode(text.encode()).decode()


ENCODINGS: dict[str, Callable[[str], str]] = {
    "plain": str,
    "in a URL": lambda value: f"redis://default:{quote(value, safe='')}@cache",
    "in a query": lambda value: f"/find?q={quote_plus(value)}&page=2",
    "in JSON": lambda value: json.dumps({"note": value}),
    "Base64": base64,
    "Base64 of a line": lambda value: base64(f"{value}\n"),
    "Base64 for a URL": lambda value: urlsafe_b64encode(value.encode()).decode().rstrip("="),
    "Base64 of a login": lambda value: "Basic " + base64(f"user:{value}"),
}

DEFINITION = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: teas.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Tea, plural: teas}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, description: TEXT, x-kubernetes-preserve-unknown-fields: true}}
"""
OBJECTS = """
- {apiVersion: example.com/v1, kind: Tea, metadata: {name: carrier}, spec: {note: TEXT, more: [{deep: [TEXT]}]}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: carrier}, data: {a: TEXT, b: TEXT}, binaryData: {c: BINARY}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: carrier, namespace: kube-system}, data: {a: TEXT}}
- {apiVersion: v1, kind: Secret, metadata: {name: carrier, annotations: {note: TEXT}}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: carrier}, value: 1, description: TEXT}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: carrier}, provisioner: a.io/b, parameters: {a: TEXT}}
- apiVersion: v1
  kind: Service
  metadata: {name: carrier, annotations: {note: TEXT}}
  spec: {selector: {app: carrier}, ports: [{port: 80}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: carrier}
  spec:
    selector: {matchLabels: {app: carrier}}
    template:
      metadata: {labels: {app: carrier}, annotations: {note: TEXT}}
      spec:
        containers:
        - name: web
          image: nginx:1.27
          env: [{name: A, value: TEXT}, {name: B, value: TEXT}]
          readinessProbe: {httpGet: {port: 80, httpHeaders: [{name: Note, value: TEXT}]}}
        - name: printer
          image: busybox:1.36
          command: [sh, -c, 'echo "$@"; sleep 9999', sh]
          args: [TEXT, TEXT]
"""


class Command(NamedTuple):
    text: str
    status: int = 0


class Planting:
    """`commands` put each value, in each encoding, into a random field. No outlet may show any of the `words`."""

    def __init__(self, seed: int) -> None:
        self._random = Random(seed)
        words = {name: "".join(self._random.choices("bcdfghjklmnpqrstvwxz", k=12)) for name in SHAPES}
        self.values = {name: SHAPES[name].format(word) for name, word in words.items()}
        self.words = [*words.values(), TOKEN_START]
        self.commands = [*map(Command, self._secret_writes()), *map(Command, self._copies()), *self._failures()]

    def _secret_writes(self) -> Iterator[str]:
        quoted = {name: shlex.quote(value) for name, value in self.values.items()}
        literals = " ".join(f"--from-literal={name}={quoted[name]}" for name in ("word", "token", "symbols"))
        create = "kubectl create secret generic"
        yield f"{create} login {literals} --from-literal=url=postgres://app:{quoted['in_url']}@db/app"
        yield f"kubectl create secret docker-registry pull --docker-username=me --docker-password={quoted['pull']}"
        yield f"{create} gone --from-literal=a={quoted['deleted']}"
        yield f"{create} dry --from-literal=a={quoted['dry_run']} --dry-run=client -o yaml"

    def _copies(self) -> Iterator[str]:
        definition, objects = yaml.safe_load(DEFINITION), yaml.safe_load(OBJECTS)
        fields = list(_fields([definition, objects]))
        copies = [encode(value) for value, encode in product(self.values.values(), ENCODINGS.values())]
        self._random.shuffle(fields)
        self._random.shuffle(copies)
        texts: list[list[str]] = [[] for _ in fields]
        for copy, text in zip(copies, cycle(texts)):
            text.append(copy)
        for (holder, key), text in zip(fields, texts, strict=True):
            holder[key] = base64(" ".join(text)) if holder[key] == BINARY else " ".join(text)
        yield from map(applied, (definition, *objects))
        yield "kubectl create configmap token --from-literal=a=$(kubectl create token default)"
        yield f"kubectl label configmap carrier note={self.values['token']}"
        yield "kubectl delete secret gone"
        yield "kubectl get configmap carrier token -o yaml"

    def _failures(self) -> Iterator[Command]:
        values = self.values
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "bad"}, "data": {"a": values["rejected"]}}
        yield Command(applied(secret), status=1)
        yield Command(f"ls {values['word']} {values['dry_run']} {base64(values['rejected'])}", status=2)


def _fields(value: Any) -> Iterator[tuple[Any, Any]]:
    """Yield the mapping or the list of each marked field, with its key."""
    for key, each in value.items() if isinstance(value, dict) else enumerate(value):
        if each in (TEXT, BINARY):
            yield value, key
        elif isinstance(each, dict | list):
            yield from _fields(each)


def applied(manifest: dict[str, Any]) -> str:
    return f"kubectl apply -f - <<'EOF'\n{yaml.safe_dump(manifest, width=10_000)}EOF"
