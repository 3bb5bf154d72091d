"""Copies a cluster's link, opens it, and compares both clusters without the code that the dialog uses."""

import json
import re
from collections import Counter
from typing import NamedTuple

from core.analysis.gaps import gaps_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.simulator.engine.creation.beginning import Beginning
from core.teaching.history_scripts.original import read_original
from core.teaching.links.description import parse_description
from core.teaching.links.setup import set_up
from core.teaching.links.trial import Copy, copy_of
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import START, VirtualCluster

GENERATED = re.compile(r"(-[bcdfghjklmnpqrstvwxz2456789]{5,10}){1,2}$")
RESOURCES = (
    *("namespaces", "nodes", "configmaps", "services", "endpointslices.discovery.k8s.io"),
    *("deployments.apps", "statefulsets.apps", "replicasets.apps", "pods"),
)
LATER = 86_400 + 17 * 60  # seconds until the reader opens the link


class Difference(NamedTuple):
    """What only one cluster has. `name` has no generated part."""

    is_work: bool
    kind: str
    name: str
    facts: str


def cluster_after(
    script: str, seed: int = 1, members: int = 3, workers: int = 3, layout: str = "managed"
) -> VirtualCluster:
    cluster = VirtualCluster.create(Beginning(members, workers, "classroom", (), layout), seed, START)
    cluster.run(15)
    cluster.play(read_script("test", script))
    return cluster


def link_of(cluster: VirtualCluster) -> Copy:
    cluster.save()
    return copy_of(read_original(cluster.cluster, cluster.now()))


def opened(copy: Copy) -> VirtualCluster:
    return VirtualCluster.restore(set_up(parse_description(copy.text), START + LATER))


def copy_and_compare(original: VirtualCluster) -> tuple[Copy, list[Difference]]:
    with original:
        copy, expected = link_of(original), _contents_of(original)
    with opened(copy) as cluster:
        found = _contents_of(cluster)
    return copy, sorted((expected - found) + (found - expected))


def _contents_of(cluster: VirtualCluster) -> Counter[Difference]:
    contents: Counter[Difference] = Counter()
    for obj in (obj for resource in RESOURCES for obj in cluster.all(resource)):
        metadata = obj["metadata"]
        is_old_revision = obj["kind"] == "ReplicaSet" and not obj["spec"]["replicas"]
        if not is_old_revision and not metadata.get("namespace", "").startswith("kube-"):
            contents[Difference(False, obj["kind"], GENERATED.sub("", metadata["name"]), _facts_of(obj))] += 1
    cluster.cluster.reread()
    for gap in gaps_of(ClusterView.bare(cluster.cluster, cluster.now())):
        facts = gap.reason, gap.node, gap.desired, gap.actual, len(gap.missing), len(gap.stale)
        contents[Difference(True, gap.kind, GENERATED.sub("", gap.key.rpartition("/")[2]), json.dumps(facts))] += 1
    return contents


def _facts_of(obj: dict) -> str:
    metadata, spec = obj["metadata"], obj.get("spec", {})
    labels = {name: value for name, value in metadata.get("labels", {}).items() if not name.endswith("-hash")}
    facts = {"namespace": metadata.get("namespace"), "labels": labels, "deleting": "deletionTimestamp" in metadata}
    match obj["kind"]:
        case "Pod":
            facts |= {"node": spec.get("nodeName"), "phase": obj["status"]["phase"]}
            facts |= {"images": [each["image"] for each in spec["containers"]]}
        case "Node":
            ready = next(each["status"] for each in obj["status"]["conditions"] if each["type"] == "Ready")
            facts |= {"ready": ready, "cordoned": spec.get("unschedulable", False)}
        case "EndpointSlice":
            ready = (each for each in obj.get("endpoints") or () if each["conditions"]["ready"])
            facts |= {"ready": sorted(each.get("nodeName", "") for each in ready)}
        case "ReplicaSet":
            facts |= {"replicas": spec["replicas"]}
        case _:
            facts |= {"spec": spec, "data": obj.get("data")}
    return json.dumps(facts, sort_keys=True)
