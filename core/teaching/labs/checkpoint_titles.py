"""Displays the titles of the checkpoints that a lab or a demo script saved.

Such a checkpoint stores the id of its step, or the name of its scene. The Checkpoints panel cannot import labs, so it
calls this module through a hook.
"""

from core.lib.language import Phrase, retold
from core.models import Cluster
from core.teaching.labs.demos.script_registry import demo_scripts
from core.teaching.labs.loading.registry import lab_catalog


def with_titles_of(text: str, cluster: Cluster) -> str:
    """Translate a phrase, with the current title of the step or demo that it names. Other text is unchanged."""
    if not isinstance(text, Phrase):
        return text
    lab = lab_catalog().labs.get(cluster.run.lab) if hasattr(cluster, "run") else None
    return text.said((lambda step_id: lab.translations.say(lab.title_of(step_id))) if lab else _act)


def _act(name: str) -> str:
    """Translate a scene name such as `Leader election, 3`. All demo scripts share one set of translations."""
    title, comma, number = name.rpartition(", ")
    return demo_scripts()[0].translations.say(title) + comma + number if comma else retold(name)
