"""The tables and fields of a cluster file: those of the models, without database IDs."""

from dataclasses import dataclass
from typing import Any

from django.db.models import Field, Model

from core.models import (
    Cluster,
    ClusterObject,
    Component,
    Container,
    EtcdMember,
    Fault,
    Image,
    ImageRecord,
    JournalEntry,
    KernelTable,
    LogChunk,
    Revision,
    Sandbox,
    VolumeContent,
)

FORMAT, VERSION, SUFFIX = "cluster-viz", 5, ".cvz"

PARTS: dict[str, type[Model]] = {
    "members": EtcdMember,
    "components": Component,
    "faults": Fault,
    "objects": ClusterObject,
    "revisions": Revision,
    "journal": JournalEntry,
    "sandboxes": Sandbox,
    "containers": Container,
    "images": Image,
    "kernel": KernelTable,
    "volumes": VolumeContent,
    "logs": LogChunk,
    "builds": ImageRecord,
}
"""In the order of the file: what others refer to comes first. What people were just trying on the cluster stays with them: a
chaos experiment of a stranger's file would break things by itself."""

ADDED_IN: dict[type[Model], int] = {LogChunk: 2, ImageRecord: 3}
"""The version that introduced a part. In an older file, it is empty."""

REMOVED_IN = {"leniencies": 5}
"""The version that removed a field of the cluster. In an older file, it is discarded."""

OF_THE_CLUSTER = (
    *("profile", "layout", "without", "seed", "speed", "paused", "admission", "etcd", "started"),
    *("revision", "compacted", "forgotten", "journal_seq", "option_fields"),
)
"""What the header says of the cluster's own row. The rest is its clock, or belongs to the machine it runs on."""

OBJECT = "value"
"""Columns of text that is a Kubernetes object as JSON."""


@dataclass(frozen=True, slots=True)
class Header:
    """Whose file it is: the cluster's name there, and in a few words why it was made. `run`: what is kept of a lab that was
    played there, in a file that is handed in; what it says is looked at by who grades it
    (`core.teaching.runs.submissions`)."""

    name: str
    about: str = ""
    run: dict[str, Any] | None = None


def fields_of(model: type[Model]) -> dict[str, Field[Any, Any]]:
    """The fields of a part's rows, by column."""
    return {
        str(field.column): field
        for field in model._meta.concrete_fields
        if not field.primary_key and field.name != "cluster"
    }


def fields_of_the_cluster() -> dict[str, Field[Any, Any]]:
    """Those of `OF_THE_CLUSTER`."""
    return {str(field.column): field for field in Cluster._meta.concrete_fields if field.column in OF_THE_CLUSTER}
