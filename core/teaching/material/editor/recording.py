"""Records the author's commands. The draft stores where the recording began, so it outlasts a reload and a restart."""

from dataclasses import dataclass
from typing import Any

from core.lib.language import tr
from core.models import Cluster, ExerciseDraft
from core.teaching.history_scripts.recording import lines_since, mark_of, recorded_since
from core.teaching.material import working_cluster
from core.teaching.material.editor.edit import Edit, EditRefused


@dataclass(frozen=True, slots=True)
class Recording:
    """A finished recording. `purpose` is the `data-value` of the button that began it."""

    cluster: Cluster
    mark: dict[str, Any]
    script: str
    purpose: str


def begin(edit: Edit) -> None:
    """Record from now on, for the open part."""
    cluster = working_cluster.ensure(edit.draft)
    recording = {"key": edit.key, "purpose": edit.value, "cluster": cluster.pk, "mark": mark_of(cluster)}
    edit.set_state(recording=recording, position=None)


def current(edit: Edit) -> dict[str, Any]:
    """Return the running recording, or an empty dict. A recording ends with its cluster."""
    recording = edit.state("recording")
    return recording if recording and recording["cluster"] == edit.draft.cluster_id else {}


def refuse_while_recording(edit: Edit) -> None:
    """Raise EditRefused if a recording is running."""
    if current(edit):
        raise EditRefused(tr("Stop or cancel the recording first."))


def lines(edit: Edit) -> list[str]:
    """Return what the running recording has so far."""
    cluster = working_cluster.ensure(edit.draft)
    return lines_since(edit.request, cluster, current(edit)["mark"], edit.folder.files)


def read(edit: Edit) -> Recording:
    """Return the running recording, and open its part. It goes on until `end`. Raises EditRefused."""
    recording = current(edit)
    if not recording:
        raise EditRefused(tr("No recording is running."))
    edit.key = recording["key"]
    cluster = working_cluster.ensure(edit.draft)
    is_demo = edit.draft.kind == ExerciseDraft.Kind.DEMO
    recorded = recorded_since(edit.request, cluster, recording["mark"], edit.folder.files, is_demo=is_demo)
    omitted = " ".join(recorded.omitted)
    if not recorded.script.strip():
        raise EditRefused(omitted or tr("You have done nothing yet. Enter a command, or change the cluster."))
    edit.notice = omitted
    return Recording(cluster, recording["mark"], recorded.script, recording["purpose"])


def end(edit: Edit) -> None:
    """End the recording."""
    edit.set_state(recording=None)
