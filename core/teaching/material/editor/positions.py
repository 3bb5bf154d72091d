"""Where the working cluster is in the exercise, so that the editor replays the earlier parts only when it must."""

from core.teaching.history_scripts.recording import lines_since, mark_of
from core.teaching.material import working_cluster
from core.teaching.material.editor.edit import Edit


def remember(edit: Edit, position: str) -> None:
    """Note that the cluster has just reached a position."""
    cluster = working_cluster.ensure(edit.draft)
    edit.set_state(position={"at": position, "cluster": cluster.pk, "mark": mark_of(cluster)})


def is_at(edit: Edit, position: str) -> bool:
    """Whether the cluster was last brought to this position. The author may have changed it since."""
    stored = edit.state("position")
    return bool(position) and (stored.get("at"), stored.get("cluster")) == (position, edit.draft.cluster_id)


def is_untouched_at(edit: Edit, position: str) -> bool:
    """Whether the author has done nothing since the cluster reached this position."""
    mark = edit.state("position").get("mark")
    if not mark or not is_at(edit, position):
        return False
    return not lines_since(edit.request, working_cluster.ensure(edit.draft), mark)
