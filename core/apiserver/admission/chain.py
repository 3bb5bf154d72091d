"""Asking the plugins: first all that mutate, later, when the object is complete and valid, all that validate."""

from functools import lru_cache
from typing import NamedTuple

from core.apiserver.admission.base import Attempt, Plugin
from core.apiserver.admission.registry import PLUGINS
from core.apiserver.section.batch import Batch
from core.apiserver.section.trace import Stage
from core.kube.errors import ApiError
from core.language import noted

NO_OBJECTION = noted("admitted")


class Asked(NamedTuple):
    """The plugins that want to see one kind of request."""

    mutating: tuple[Plugin, ...]
    validating: tuple[Plugin, ...]


def mutate(attempt: Attempt, batch: Batch) -> None:
    """Let the plugins complete the object. Raises what a plugin refuses with."""
    for plugin in _chain(batch.switched, attempt.row.name, attempt.subresource, attempt.verb).mutating:
        try:
            said = plugin.mutate(attempt, batch)
        except ApiError as error:
            batch.trace.refuse(Stage.MUTATING, error.message, plugin.name)
            raise
        batch.trace.note(Stage.MUTATING, said or NO_OBJECTION, plugin.name)


def validate(attempt: Attempt, batch: Batch) -> None:
    """Let the plugins object. Raises what a plugin refuses with."""
    for plugin in _chain(batch.switched, attempt.row.name, attempt.subresource, attempt.verb).validating:
        try:
            said = plugin.validate(attempt, batch)
        except ApiError as error:
            batch.trace.refuse(Stage.VALIDATING, error.message, plugin.name)
            raise
        batch.trace.note(Stage.VALIDATING, said or NO_OBJECTION, plugin.name)


@lru_cache(maxsize=4096)
def _chain(switched: tuple[tuple[str, bool], ...], resource: str, subresource: str, verb: str) -> Asked:
    """The plugins that are on and handle such a write."""
    choice = dict(switched)
    plugins = [
        plugin()
        for plugin in PLUGINS
        if choice.get(plugin.name, plugin.on_by_default) and plugin.handles(resource, subresource, verb)
    ]
    return Asked(
        tuple(plugin for plugin in plugins if type(plugin).mutate is not Plugin.mutate),
        tuple(plugin for plugin in plugins if type(plugin).validate is not Plugin.validate),
    )
