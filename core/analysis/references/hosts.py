"""References from a Pod's settings to the Services that they name."""

import re
from collections.abc import Iterator
from functools import cache, partial

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inputs import Inputs, PodSource
from core.analysis.references.model import Field, Kind, Path, Reference, State
from core.analysis.references.names import CONFIGMAPS
from core.kubernetes.controllers.network.endpointutil import selector_of
from core.kubernetes.kubelet.pod.projected import projected_volumes, sources_of
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.secret_values import WORD
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import phrase

NOT_HOST = re.compile(r"\b\w+://(?:[^\s/@]*@)?|/[\w.-]*")  # a URL's scheme, credentials and path
NOT_SERVICE = re.compile(r"^[\w-]+-\d+\.(?![\w-]+\.svc\b)|\.svc\b.*")
ASSUMED = phrase("The Pod's configuration names this Service, so it probably calls it.")


def assumed_calls(inputs: Inputs) -> Iterator[Reference]:
    """Yield the Services of other Pods that a Pod with an unknown image names. Such an image makes no calls here."""
    services_in = cache(partial(_services_in, inputs))
    for pod in (each for each in inputs.pods if unknown_containers(each.pod)):
        paths: dict[Field, Path] = {}
        for path, text, _ in settings_of(inputs.view, pod):
            for service in services_in(pod.root.namespace, text):
                selector = selector_of(service)
                if not (selector and selector.items() <= labels_of(pod.pod).items()):
                    paths.setdefault(Field.of("services", service), path)
        for found, path in paths.items():
            source = pod.field(path, found.name)
            yield Reference(Kind.HOST, source, found.name, (found,), State.UNKNOWN, is_optional=True, reason=ASSUMED)


def settings_of(view: ClusterView, pod: PodSource) -> Iterator[tuple[Path, str, bool]]:
    """Yield the path and text of each variable, command and mounted file, and whether it comes from a ConfigMap."""
    uses: list[tuple[Path, Obj | None]] = []
    for path, container in pod.containers():
        for index, variable in enumerate(container.get("env") or ()):
            yield (*path, "env", index), variable.get("value") or "", False
            uses.append(((*path, "env", index), (variable.get("valueFrom") or {}).get("configMapKeyRef")))
        for part in ("command", "args"):
            yield (*path, part), " ".join(container.get(part) or ()), False
        uses += [((*path, "envFrom"), each.get("configMapRef")) for each in container.get("envFrom") or ()]
    origins = (each for volume in projected_volumes(pod.pod) for each in sources_of(volume))
    uses += [(("spec", "volumes"), {"name": each.name}) for each in origins if each.resource == CONFIGMAPS]
    for path, use in uses:
        if use and (obj := view.objects.get(CONFIGMAPS, pod.root.namespace, use.get("name", ""))):
            yield from (
                (path, text, True) for key, text in (obj.get("data") or {}).items() if use.get("key", key) == key
            )


def _services_in(inputs: Inputs, namespace: str, text: str) -> list[Obj]:
    """A host is `service`, `service.namespace` or `pod-0.service`, with or without the cluster's domain."""
    hosts = (NOT_SERVICE.sub("", word).partition(".") for word in dict.fromkeys(WORD.findall(NOT_HOST.sub(" ", text))))
    return [service for name, _, home in hosts if (service := inputs.get("services", home or namespace, name))]
