"""Displays the titles of the checkpoints that a lab or a demo script saved.

Such a checkpoint stores the id of its step, or the name of its scene. The Checkpoints panel cannot import labs, so it
calls this module through a hook.
"""

from functools import partial

from core.lib.language import Phrase, translate_noted
from core.models import Cluster
from core.teaching.demos.script_registry import added_files, demo_scripts, read_added
from core.teaching.exercise_format.loading.registry import lab_catalog
from core.teaching.runs.prepared_state import OWN_STATE


def with_titles_of(text: str, cluster: Cluster) -> str:
    """Translate a phrase, with the current title of the step or demo that it names. Other text is unchanged."""
    if not isinstance(text, Phrase):
        return text
    if OWN_STATE in text:
        return text.translated(translate_noted)
    lab = lab_catalog().labs.get(cluster.run.lab) if hasattr(cluster, "run") else None
    return text.translated(
        (lambda step_id: lab.translations.say(lab.title_of(step_id))) if lab else partial(_act, cluster)
    )


def _act(cluster: Cluster, name: str) -> str:
    """Translate a scene name such as `Leader election, 3`. The built-in scripts share one set of translations."""
    title, comma, number = name.rpartition(", ")
    added, _ = read_added(added_files(cluster.showing.script) if hasattr(cluster, "showing") else ())
    return (added or demo_scripts())[0].translations.say(title) + comma + number if comma else translate_noted(name)
