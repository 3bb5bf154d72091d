"""Runs the admission chain: first the mutating plugins and, after the object is validated, the validating ones."""

from functools import lru_cache
from typing import NamedTuple

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.admission.dynamic import body_row
from core.kubernetes.apiserver.admission.registry import PLUGINS
from core.kubernetes.apiserver.admission.verdicts import ADMITTED
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.trace import Stage
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.lib.kube.resources import Resource

MUTATING, VALIDATING = Stage.MUTATING, Stage.VALIDATING


class Asked(NamedTuple):
    """The mutating and validating plugins that handle one kind of request."""

    mutating: tuple[Plugin, ...]
    validating: tuple[Plugin, ...]


def mutate(attempt: Attempt, batch: Batch) -> None:
    """Run the mutating plugins, twice if a policy or webhook changed the object. Raises a plugin's ApiError."""
    plugins = _chain(batch.switched, attempt.row.name, attempt.subresource, attempt.verb).mutating
    _ask(plugins, MUTATING, attempt, batch)
    if attempt.reinvocations and any(state.has_changed for state in attempt.reinvocations.values()):
        _ask(plugins, MUTATING, attempt, batch, default=None)


def validate(attempt: Attempt, batch: Batch) -> None:
    """Run the validating plugins. Raises the ApiError of the first that rejects the request."""
    plugins = _chain(batch.switched, attempt.row.name, attempt.subresource, attempt.verb).validating
    _ask(plugins, VALIDATING, attempt, batch)


def admit_subresource(row: Resource, request: Request, batch: Batch, body: Obj, old: Obj | None = None) -> Obj:
    """Pass a Scale, an Eviction, a Binding or a TokenRequest through both stages. Return it with its mutations."""
    kind, metadata = body_row(row, request.subresource), body.get("metadata")
    obj = body | {"apiVersion": kind.api_version, "kind": kind.kind}
    obj["metadata"] = dict(metadata) if isinstance(metadata, dict) else {}
    verb, place = "create" if old is None else "update", (request.subresource, request.namespace, request.name)
    attempt = Attempt(verb, row, *place, request.user, obj, old, request.is_dry_run)
    mutate(attempt, batch)
    validate(attempt, batch)
    return obj


def _ask(
    plugins: tuple[Plugin, ...], stage: Stage, attempt: Attempt, batch: Batch, default: str | None = ADMITTED
) -> None:
    """Call the plugins in order and trace their verdicts. `default` is the verdict of a plugin that returns none."""
    trace = batch.trace
    for plugin in plugins:
        verdict = None
        if not plugin.configured_by or batch.has_any(plugin.configured_by):
            try:
                verdict = plugin.mutate(attempt, batch) if stage is MUTATING else plugin.validate(attempt, batch)
            except ApiError as error:
                if trace.refused is None:
                    trace.refuse(stage, error.message, plugin.name)
                raise
        if trace.is_recorded and not plugin.writes_trace and (verdict := verdict or default):
            trace.note(stage, verdict, plugin.name)


@lru_cache(maxsize=4096)
def _chain(switched: tuple[tuple[str, bool], ...], resource: str, subresource: str, verb: str) -> Asked:
    """Return the enabled plugins that handle this resource, subresource and verb."""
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
