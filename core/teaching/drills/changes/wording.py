"""The sentences in which a learner reads about a change. Pure."""

import re
from collections.abc import Sequence

from core.lib.language import noted
from core.teaching.drills.changes.fields import DOT, NAME, match_end

UNNEEDED = noted("The {kind} {name} has a change that the ticket does not allow: {word}.")
INTERFERES = noted("The new {kind} {name} affects the rest of the cluster in a way that the ticket does not ask for.")
NEEDS_FIELD = noted(
    "Your solution works only with a change to the {kind} {name} that the ticket does not ask for: {word}."
)
NEEDS_OBJECT = noted("Your solution works only with the new {kind} {name}, which the ticket does not ask for.")
SPARE_FIELD = noted("The {kind} {name} has a harmless change that your solution does not need: {word}.")
SPARE_OBJECT = noted("You also created the {kind} {name}, which does no harm.")

PARTS = {
    "missingFiles": noted("the missing file {name}"),
    "otherManifests": noted("a second manifest in the file {name}"),
    "env": noted("the environment variable {name}"),
    "metadata.labels": noted("the label named {name}"),
    "annotations": noted("the annotation named {name}"),
    "data binaryData": noted("the content of the key {name}"),
    "volumes volumeMounts": noted("the volume named {name}"),
    "*Probe": noted("the probes of a container"),
    "lifecycle": noted("the lifecycle hooks of a container"),
    "initContainers": noted("the init container {name}"),
    "command args": noted("the command of a container"),
    "image": noted("the image of a container"),
    "envFrom": noted("the source of its environment variables"),
    "resources.limits resources.requests": noted("its resource requests or limits"),
    "securityContext hostNetwork hostPID hostIPC": noted("its security settings"),
    "affinity nodeSelector nodeName topologySpreadConstraints": noted("the nodes on which it can run"),
    "tolerations": noted("the taints that it tolerates"),
    "replicas": noted("the number of its replicas"),
    "selector podSelector": noted("the Pods that it selects"),
    "ports": noted("the ports that it uses"),
    "containers": noted("the container named {name}"),
}
"""What to call the fields that match one of the patterns. The first match counts."""
OTHER_PART = noted("the setting named {name}")
PARENTS = frozenset({"spec", "template", "jobTemplate", "metadata", "flags", "units"})


def parts_at(paths: Sequence[str]) -> list[str]:
    """Return each part once. A new container stands for all of its fields."""
    containers = [path for path in paths if match_end("containers.*.name", path)]
    inside = tuple(path.removesuffix("name") for path in containers)
    return list(dict.fromkeys(part_at(path) for path in paths if path in containers or not path.startswith(inside)))


def part_at(path: str) -> str:
    """Return the part of an object that has a field, such as "the environment variable DEBUG"."""
    for patterns, part in PARTS.items():
        if end := max(match_end(each, path) for each in patterns.split()):
            name = path[end + 1 :].partition(".")[0]
            return part.format(name=name.replace(DOT, "."))
    words = re.split(f"[.{NAME}]", path)[2:]
    return OTHER_PART.format(name=next((each for each in words if each not in PARENTS), words[-1]))
