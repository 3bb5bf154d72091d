"""Builds a kustomization with `kubectl kustomize`."""

import re

from django.conf import settings

from core.analysis.resilience.manifests import clients
from core.lib.language import tr
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.building import TOO_SLOW
from core.terminal.kubectl.cli.kustomize.loading import Kustomization
from core.terminal.kubectl.cli.kustomize.real import stage

QUOTED_INPUT = re.compile(r"`\n.*`|(?:(?<=from )\[|\[patch: |map\[|\{|(?<=bytes: )).*", re.DOTALL)


def is_available() -> bool:
    """Return whether a kubectl can build in the sandbox. A wrapper script may not."""
    probe = Kustomization("/", {"configMapGenerator": [{"name": "probe"}]})
    try:
        return bool(settings.KUBECTL) and "ConfigMap" in render(probe)
    except Failed, OSError:
        return False


def render(kustomization: Kustomization) -> str:
    """Return the manifests. Raises OSError, or Failed without the patches and objects that Kustomize quotes."""
    with clients.offline_sandbox() as sandbox:
        try:
            status, output, errors = clients.run(
                sandbox, [settings.KUBECTL, "kustomize", stage(sandbox, kustomization)]
            )
        except TimeoutError:
            raise Failed(tr(TOO_SLOW)) from None
    if status:
        lines = QUOTED_INPUT.sub("…", errors).splitlines()
        raise Failed(next((line for line in lines if line.startswith("error: ")), f"kubectl: exit status {status}"))
    return output
