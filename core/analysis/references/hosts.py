"""References from a Pod's settings to the Services that they name."""

import re
from collections.abc import Iterable, Iterator
from functools import cache, partial

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inputs import Inputs, PodSource
from core.analysis.references.model import Field, Kind, Path, Reference, State
from core.analysis.references.names import CONFIGMAPS, SECRETS
from core.analysis.references.stand_in_calls import calls_of, stand_ins_of
from core.kubernetes.kubelet.environment import source_values
from core.kubernetes.kubelet.pod.projected import projected_volumes, sources_of
from core.lib.confidential.secrets import WORD
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.lib.kube.services import selects_labels
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import phrase

NOT_HOST = re.compile(r"(?<![\w+])[\w+]++://(?:[^\s/@]*@)?|/[\w.-]*")  # a URL's scheme, credentials and path
OTHER_SETTING = re.compile(
    r"""(?:user|(?<!host)(?<!host_)(?<!service_)(?<!server_)name|pass|password|secret|key|_db|database|schema|namespace
    |type|driver|engine|dialect|adapter|client|vendor|connection|mode|role|topic|profiles_active|\s-u)
    ["']?[ :=]++["']?[\w-]++(?![.:+@=])  # such as POSTGRES_USER=postgres
    |(?:origins?|no_proxy|allowed_hosts)["']?[ :=]++\S*  # addresses that the program does not call
    |(?<![^\s=])\#.*""",
    re.IGNORECASE | re.VERBOSE,
)
KEY = re.compile(r"""(?<![\w.-])[\w.-]++["']?(?: ?=|:(?![\w$]))""")
HAS_ADDRESS = re.compile(r"//|\w[: ]\d\d|\.svc|host|addr|serv|url|endpoint|upstream|lookup", re.IGNORECASE)
NOT_SERVICE = re.compile(r"^[\w-]+-\d+\.(?![\w-]+\.svc\b)|\.svc\b.*")
FULL_ADDRESS = re.compile(r"(?:^|(?<!\S)(?:-[\w.-]++=|--[\w.-]++ ))(?:\w++://\S+|[\w.-]++:\d+)")
Setting = tuple[Path, str, str, Field | None]
ASSUMED = phrase("The Pod's configuration names this Service, so it probably calls it.")
IN_SETTINGS = phrase("The stand-in is set to call this Service for each request.")


def assumed_calls(inputs: Inputs) -> Iterator[Reference]:
    """Yield the Services that each Pod's stand-ins are set to call, or else those of other Pods that it names.

    A simulated program may not have called them yet.
    """
    with_settings = {pod.root: pod for pod in inputs.pods if stand_ins_of(inputs.view, pod.pod)}
    yield from host_references(inputs, (pod for pod in inputs.pods if pod.root not in with_settings), is_strict=True)
    for pod in with_settings.values():
        for call in calls_of(inputs.view, pod.pod):
            if service := inputs.get("services", *call.service):
                source, found = pod.field(call.path, call.service.name), (Field.of("services", service),)
                reference = Reference(Kind.HOST, source, call.service.name, found, State.UNKNOWN, is_optional=True)
                yield reference._replace(is_confidential=call.is_secret, reason=IN_SETTINGS)


def host_references(
    inputs: Inputs, pods: Iterable[PodSource], *, reads_secrets: bool = False, is_strict: bool = False
) -> Iterator[Reference]:
    """Yield the Services of other Pods that these Pods name.

    With `is_strict`, a Pod with simulated programs needs a full address as the value of a variable or an option.
    """
    services_in = cache(partial(_services_in, inputs))
    for pod in pods:
        paths: dict[Field, Path] = {}
        needs_address = is_strict and not unknown_containers(pod.pod)
        for path, name, text, stored in _settings(inputs.view, pod, reads_secrets=reads_secrets):
            if needs_address and stored:
                break
            value = " ".join(FULL_ADDRESS.findall(text)) if needs_address else text
            for service in services_in(pod.root.namespace, f"{name}={value}") if value else ():
                if not selects_labels(service, labels_of(pod.pod)):
                    paths.setdefault(Field.of("services", service), path)
        for found, path in paths.items():
            source = pod.field(path, found.name)
            yield Reference(Kind.HOST, source, found.name, (found,), State.UNKNOWN, is_optional=True, reason=ASSUMED)


def settings_of(view: ClusterView, pod: PodSource) -> Iterator[tuple[Path, str, Field | None]]:
    """Yield the path and text of each variable, command, file and probe, and the ConfigMap's key that holds it."""
    yield from ((path, text, stored) for path, _, text, stored in _settings(view, pod, reads_secrets=False))
    for path, container in pod.containers():
        for name, probe in container.items():
            if name.endswith("Probe") and probe and probe.get("exec"):
                yield (*path, name, "exec", "command"), " ".join(probe["exec"].get("command") or ()), None


def _settings(view: ClusterView, pod: PodSource, *, reads_secrets: bool) -> Iterator[Setting]:
    """Also yield the name of the variable or key, after the path. Stored values come last."""
    kinds = {CONFIGMAPS: "configMap"} | ({SECRETS: "secret"} if reads_secrets else {})
    uses: list[tuple[Path, str, str, Obj | None]] = []
    for path, container in pod.containers():
        for index, variable in enumerate(container.get("env") or ()):
            field, name, source = (*path, "env", index), variable["name"], variable.get("valueFrom") or {}
            yield field, name, variable.get("value") or "", None
            uses += [(field, name, resource, source.get(f"{kind}KeyRef")) for resource, kind in kinds.items()]
        for part in ("command", "args"):
            yield (*path, part), "", " ".join(container.get(part) or ()), None
        for source in container.get("envFrom") or ():
            uses += [((*path, "envFrom"), "", resource, source.get(f"{kind}Ref")) for resource, kind in kinds.items()]
    origins = (each for volume in projected_volumes(pod.pod) for each in sources_of(volume))
    uses += [
        (("spec", "volumes"), "", each.resource, {"name": each.name}) for each in origins if each.resource in kinds
    ]

    def find(resource: str, name: str) -> Obj | None:
        return view.objects.get(resource, pod.root.namespace, name)

    for path, name, resource, use in uses:
        if use and (values := source_values(resource, use | {"optional": True}, find)):
            for key in (key for key in values if use.get("key", key) == key):
                yield path, name or key, values[key], Field(resource, pod.root.namespace, use["name"], ("data", key))


def named_services(view: ClusterView, pod: Obj) -> set[Key]:
    """Return the Services for which the host names in a Pod's settings stand, whether or not they exist."""
    settings = _settings(view, PodSource(Field.of("pods", pod), pod), reads_secrets=False)
    return {key for _, name, text, _ in settings for key in _keys_in(key_of(pod).namespace, f"{name}={text}")}


def _services_in(inputs: Inputs, namespace: str, text: str) -> list[Obj]:
    return [service for key in _keys_in(namespace, text) if (service := inputs.get("services", *key))]


def _keys_in(namespace: str, text: str) -> list[Key]:
    return [service_key(namespace, host) for host in hosts_in(text)]


def hosts_in(text: str) -> list[str]:
    """Return the words of a setting or a file that can be host names."""
    lines = OTHER_SETTING.sub(" ", text).splitlines()
    lines = [line for line in lines if len(lines) == 1 or HAS_ADDRESS.search(line)]  # a file has many other words
    values = KEY.sub(" ", NOT_HOST.sub(" ", "\n".join(lines)))
    return list(dict.fromkeys(WORD.findall(values)))


def service_key(namespace: str, host: str) -> Key:
    """Return the Service for `service`, `service.namespace` or `pod-0.service`, with or without the cluster's domain."""
    name, _, home = NOT_SERVICE.sub("", host).partition(".")
    return Key(home or namespace, name)
