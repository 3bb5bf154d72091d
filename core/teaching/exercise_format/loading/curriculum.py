"""The order of the built-in labs, and the parts into which the lab catalog groups them.

A lab's number is its position in `ORDER`. Lessons and the search use it, but no page shows it, because the catalog has
another order. Nothing stores it, and the number in a folder's name does not affect it.
"""

from collections.abc import Iterable
from typing import NamedTuple

from core.lib.language import marked, tr
from core.teaching.topics.topics import INTRODUCTION

BASICS = (
    "basics-pods",
    "basics-deployments",
    "basics-services",
    "basics-configuration",
    "basics-probes",
    "basics-volumes",
)
INTERNALS = (
    "who-talks-to-etcd",
    "why-three",
    "elections-and-terms",
    "nobody-overwrites-me",
    "the-gatekeepers",
    "five-wanted",
    "a-rollout-gone-wrong",
    "where-does-it-run",
    "from-bind-to-running",
    "when-a-node-dies",
    "one-packet",
    "blind-drill",
)
OPERATIONS = (
    "operations-static-pods",
    "operations-etcd-backup",
    "operations-slow-disks",
    "operations-custom-resources",
    "operations-admission",
    "operations-resources",
    "operations-cascading-failures",
    "operations-image-builds",
)
APPLICATIONS = (
    "apps-jobs",
    "apps-init-containers",
    "apps-daemonsets",
    "apps-network-policies",
    "apps-ingress",
    "apps-gateways",
    "apps-storage-classes",
    "apps-projected-volumes",
    "basics-namespaces",
)
ADMINISTRATION = (
    "admin-rbac",
    "admin-quotas",
    "admin-kustomize",
    "admin-helm",
    "admin-node-maintenance",
    "admin-cluster-upgrades",
    "admin-node-autoscaling",
)
PARTS = {
    "basics": BASICS,
    "internals": INTERNALS,
    "operations": OPERATIONS,
    "applications": APPLICATIONS,
    "administration": ADMINISTRATION,
}
APPENDED = {
    INTRODUCTION: "basics-pods",
    "apps-pod-termination": "apps-init-containers",
    "apps-blue-green": "apps-gateways",
    "apps-statefulsets": "apps-storage-classes",
    "operations-quality-of-service": "operations-resources",
    "admin-cluster-setup": "admin-node-maintenance",
}
"""The labs that are numbered after those of the parts, each with the lab that it is listed beside."""
ORDER = (*(lab for labs in PARTS.values() for lab in labs), *APPENDED)
LISTED_WITH = {"basics-namespaces": "basics-pods", **APPENDED}
"""Labs that the catalog page lists beside another lab. They keep their numbers, because lessons refer to those."""

HEADINGS = {
    "basics": (marked("Kubernetes basics"), marked("Run an application with kubectl. You need to know only Docker.")),
    "internals": (
        marked("Inside the components"),
        marked("Look inside each component, break it, and see what happens."),
    ),
    "operations": (marked("Operating a cluster"), marked("Log in to the nodes, and run and repair the control plane.")),
    "applications": (marked("Workloads, networking and storage"), marked("Short labs, each on one subject.")),
    "administration": (marked("Access, packaging and maintenance"), marked("Short labs, each on one subject.")),
    "added": (marked("More labs"), marked("Labs that were added to this server.")),
}


class Part(NamedTuple):
    """A group of labs. `name` is a key of HEADINGS; `title` and `about` are in the reader's language."""

    name: str
    title: str
    about: str
    labs: list[str]


def lab_parts(labs: Iterable[str]) -> list[Part]:
    """Order the lab names of the catalog and group them. A part without labs is left out."""
    parts = {name: Part(name, tr(title), tr(about), []) for name, (title, about) in HEADINGS.items()}
    numbers = {lab: number for number, lab in enumerate(labs, 1)}
    positions = {lab: numbers.get(LISTED_WITH.get(lab, lab), 0) for lab in numbers}
    for lab in sorted(numbers, key=lambda lab: (lab != INTRODUCTION, positions[lab])):
        part = next((name for name, names in PARTS.items() if LISTED_WITH.get(lab, lab) in names), "added")
        parts[part].labs.append(lab)
    return [part for part in parts.values() if part.labs]
