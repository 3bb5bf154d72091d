"""Which completions of an Indexed Job are done: sets of numbers, as the status writes them (`0,2-4`). Pure functions.

Reference: `pkg/controller/job/{indexed_job_utils,success_policy}.go`.
"""

from collections.abc import Collection, Iterable

from core.lib.kube.objects import Obj

INDEX = "batch.kubernetes.io/job-completion-index"
INDEX_FAILURES = "batch.kubernetes.io/job-index-failure-count"


def parse_indexes(text: str, completions: int) -> set[int]:
    """The numbers of `0,2-4` below `completions`."""
    found: set[int] = set()
    for part in filter(None, text.split(",")):
        first, _, last = part.partition("-")
        found.update(range(int(first), min(int(last or first) + 1, completions)))
    return {index for index in found if index < completions}


def format_indexes(indexes: Iterable[int]) -> str:
    """`0,2-4`: neighbours of three and more are written as a range, two of them with a comma."""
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
    """The indexes that are neither done, nor failed for good, nor at work."""
    return [index for index in range(completions) if index not in settled]


def with_completion_index(job: Obj, pod: Obj, index: int, failures: int | None) -> Obj:
    """`pod` as the one of an index: it finds its number in a label, its environment and its host name."""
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
