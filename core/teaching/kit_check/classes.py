"""Finds the StorageClasses and IngressClasses that a course expects from its own cluster."""

import re
from collections.abc import Collection, Iterable, Iterator

from core.kubernetes.apiserver.access.bootstrap.objects import STORAGE_CLASSES
from core.lib.kube.hostpaths import LOCAL_CLASSES
from core.lib.kube.ingresses import CLASS_NAME, NGINX_CLASS
from core.lib.language import marked, tr
from core.teaching.kit_check.findings import NAME, Problem

REFERENCE = re.compile(r"""^ *+(storage|ingress)ClassName: *+["']?([a-z0-9][a-z0-9.-]{0,252})""", re.MULTILINE)
DEFINITION = re.compile(r"kind: (?:StorageClass|IngressClass|PersistentVolume)\b")
NAME_FIELD = re.compile(r"""[nN]ame: *+["']?([a-z0-9.-]+)""")
BUILT_IN_CLASSES = frozenset({CLASS_NAME, NGINX_CLASS, *LOCAL_CLASSES, *(name for name, _, _ in STORAGE_CLASSES)})
LISTED_MAX = 20

NO_STORAGE_CLASS = marked("neither the cluster nor the kit has this StorageClass, so its claims stay Pending")


def defined_classes(text: str) -> Iterator[str]:
    """Yield the names that a file defines. A name that pairs a claim with a PersistentVolume needs no class."""
    for document in text.split("\n---") if "Class" in text else ():
        if DEFINITION.search(document):
            yield from NAME_FIELD.findall(document)


def missing_classes(texts: Iterable[str], aliases: Iterable[str] = ()) -> list[str]:
    """Return the kind and name of each."""
    defined = {*BUILT_IN_CLASSES, *aliases}
    used: set[tuple[str, str]] = set()
    for text in (each for each in texts if "Class" in each):
        used.update(REFERENCE.findall(text))
        defined.update(defined_classes(text))
    return sorted(f"{kind.title()}Class {name}" for kind, name in used if name not in defined)[:LISTED_MAX]


def check_storage_class(defined: Collection[str], line: str) -> Iterator[Problem]:
    """Check a line of a manifest."""
    for kind, name in REFERENCE.findall(line) if "ClassName" in line else ():
        if kind == "storage" and name not in BUILT_IN_CLASSES and name not in defined and name != "null":
            yield Problem(NAME, name, tr(NO_STORAGE_CLASS))
