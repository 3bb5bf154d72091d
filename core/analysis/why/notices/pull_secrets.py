"""Notices about pull Secrets that a Pod names in vain."""

from collections.abc import Iterator
from contextlib import suppress

from core.analysis.references.inputs import Inputs
from core.analysis.references.model import Kind
from core.analysis.references.names import SECRETS
from core.analysis.why.answer import Clause, holds
from core.analysis.why.mismatches import path_text, with_reference
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import Template, templates_of
from core.analysis.why.pull_secrets import NAMES, named_secrets, skipped
from core.analysis.why.view import View
from core.kubernetes.kubelet.pod.pull_secrets import Skip, why_skipped
from core.kubernetes.runtime.images import PullError, full_name
from core.lib.kube.objects import Obj
from core.lib.language import tr

FOR_OTHER_IMAGES = Skip.OTHER_REGISTRY, Skip.ONLY_DOCKER_HUB, Skip.OTHER_PATH, Skip.OTHER_PORT
"""One list of pull Secrets often serves all workloads, so these are no mistakes by themselves."""


def unused_pull_secrets(view: View) -> Iterator[Notice]:
    """Yield the pull Secrets that are missing or unreadable, or that lack only the registry's port."""
    inputs = Inputs(view, None, reads_nodes=False)
    for template in templates_of(view):
        for index, name in enumerate(named_secrets(template.source.pod["spec"])):
            source = template.source.field((*NAMES, index), name)
            target = SECRETS, source.namespace, name
            if secret := view.objects.get(*target):
                clause = None if view.is_shared else _skipped(view, template, secret)
            else:
                text = tr("The pull Secret {name} does not exist, so the kubelet pulls without it", name=name)
                missing = holds(text, template.panel, path_text(source.path))
                clause = with_reference(view, missing, inputs.by_name(Kind.PULL_SECRET, source, target))
            if clause and name:
                yield Notice(NoticeKind.UNUSED_PULL_SECRET, template.panel, clause)


def _skipped(view: View, template: Template, secret: Obj) -> Clause | None:
    skips = {}
    for _, container in template.source.containers():
        with suppress(PullError):
            repository = full_name(container.get("image", ""))
            skips[repository] = why_skipped(secret, repository)
    if None in skips.values():
        return None
    mistakes = ((skip, name) for name, skip in skips.items() if skip and skip not in FOR_OTHER_IMAGES)
    return next((skipped(view, secret, *each) for each in mistakes), None)
