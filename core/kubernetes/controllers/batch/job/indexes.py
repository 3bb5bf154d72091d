"""Parses and formats the completion indexes of an Indexed Job (`0,2-4`), and builds the Pod for an index.

Upstream: `pkg/controller/job/indexed_job_utils.go`.
"""

from collections.abc import Collection, Iterable

from core.lib.kube.objects import Obj

INDEX = "batch.kubernetes.io/job-completion-index"
INDEX_FAILURES = "batch.kubernetes.io/job-index-failure-count"


def parse_indexes(text: str, completions: int) -> set[int]:
    """Parse a list of indexes such as `0,2-4`, and return those below `completions`."""
    found: set[int] = set()
    for part in filter(None, text.split(",")):
        first, _, last = part.partition("-")
        found.update(range(int(first), min(int(last or first) + 1, completions)))
    return {index for index in found if index < completions}


def format_indexes(indexes: Iterable[int]) -> str:
    """Format indexes as in `0,2-4`. Three or more consecutive indexes become a range."""
    runs: list[list[int]] = []
    for index in sorted(indexes):
        if runs and runs[-1][-1] == index - 1:
            runs[-1].append(index)
        else:
            runs.append([index])
    return ",".join(
        str(run[0]) if len(run) == 1 else f"{run[0]},{run[1]}" if len(run) == 2 else f"{run[0]}-{run[-1]}"
        for run in runs
    )


def pending_indexes(completions: int, settled: Collection[int]) -> list[int]:
    """Return the indexes that still need a Pod. `settled` holds those that have succeeded, have failed or are running."""
    return [index for index in range(completions) if index not in settled]


def with_completion_index(job: Obj, pod: Obj, index: int, failures: int | None) -> Obj:
    """Return a copy of `pod` with its completion index in its name, labels, annotations, environment and hostname."""
    meta, number = pod["metadata"], str(index)
    annotations = meta.get("annotations", {}) | {INDEX: number}
    if failures is not None:
        annotations[INDEX_FAILURES] = str(failures)
    metadata = meta | {
        "generateName": f"{job['metadata']['name']}-{index}-",
        "labels": meta.get("labels", {}) | {INDEX: number},
        "annotations": annotations,
    }
    variable = {
        "name": "JOB_COMPLETION_INDEX",
        "valueFrom": {"fieldRef": {"apiVersion": "v1", "fieldPath": f"metadata.labels['{INDEX}']"}},
    }
    spec = pod["spec"] | {"hostname": f"{job['metadata']['name']}-{index}"}
    for name in ("initContainers", "containers"):
        if name in spec:
            spec[name] = [
                each
                | {"env": [*(entry for entry in each.get("env") or () if entry["name"] != variable["name"]), variable]}
                for each in spec[name]
            ]
    return {**pod, "metadata": metadata, "spec": spec}
