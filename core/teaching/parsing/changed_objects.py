"""Finds the objects that a step changes, in its kubectl commands and manifests.

A step's manifest is often incomplete on purpose, so this module searches the text and parses no YAML.
"""

import re
from collections.abc import Iterator

from core.lib.kube.resources import REGISTRY

RESOURCES = {
    name: row
    for row in reversed(list(REGISTRY.values()))
    for name in (row.name, row.plural, row.singular, *row.short_names)
}
NAME = r"(?P<name>[a-z0-9][a-z0-9.-]*)"
NAMESPACE = re.compile(r" (?:-n|--namespace)[ =]([a-z0-9-]+)")
VERBS = r"annotate|autoscale|create|delete|edit|expose|label|patch|scale|taint|set \w+|rollout (?!status|history)\w+"
TYPES = "generic|tls|docker-registry|clusterip|nodeport|loadbalancer|externalname"
COMMAND = re.compile(rf"kubectl (?:run |(?:{VERBS}) (?P<kind>[\w.]+)(?: (?:{TYPES})(?= \w))?[ /]){NAME}")
MANIFEST = re.compile(rf"^kind: (?P<kind>\w+)\nmetadata:[^#]{{0,200}}?[ {{]name: \"?(?:{NAME}|\S)", re.MULTILINE)


def changed_objects(text: str) -> Iterator[str]:
    """Yield a subject for each object of a built-in kind. It matches any namespace, unless a command names one."""
    for line in text.splitlines():
        namespace = NAMESPACE.search(line)
        for command in COMMAND.finditer(NAMESPACE.sub("", line)):
            yield from _subject(command["kind"] or "pod", namespace[1] if namespace else "*", command["name"])
    for manifest in MANIFEST.finditer(text):
        yield from _subject(manifest["kind"], "*", manifest["name"] or "*")


def _subject(kind: str, namespace: str, name: str) -> Iterator[str]:
    if resource := RESOURCES.get(kind.lower()):
        key = f"{namespace}/{name}" if resource.namespaced else name
        yield f"object/{resource.name}/{key}"
