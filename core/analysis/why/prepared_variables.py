"""Finds a value that the user has prepared for a variable which a container lacks."""

import re
from collections.abc import Iterator

from core.analysis.references.model import Field
from core.analysis.references.names import CONFIGMAPS, SECRETS, used_by
from core.analysis.why.answer import Clause
from core.analysis.why.mismatches import field_text, with_advice, with_correction
from core.analysis.why.similarity import is_related, is_same_setting
from core.analysis.why.variables import Environment
from core.analysis.why.view import View
from core.lib.kube.objects import key_of
from core.lib.kube.pods import workload_of
from core.lib.language import tr

ASSIGNMENT = re.compile(r"""^([A-Z][A-Z0-9_]*)=([^\s"']*)$""", re.MULTILINE)
PASSWORD_KEY = re.compile(r"(?i)(?:(?:db|root)[-_]?)?password")


def with_prepared_value(view: View, unset: Clause, environment: Environment, name: str) -> Clause:
    """Name the file in `envFrom` that assigns the variable, or else the only key of a Secret that is meant for it."""
    for key in (each.key for each in environment.variables if each.key and not each.is_in_env):
        is_readable = key.resource == CONFIGMAPS and view.shows_commands
        text = view.find(*key.address)["data"][key.path[-1]] if is_readable else ""
        if name in (values := dict(ASSIGNMENT.findall(text))):
            advice = tr(
                "envFrom makes one variable of the whole file in {field}. Give each variable a key of its own, "
                "as --from-env-file does.",
                field=field_text(view, key),
            )
            (path, value), *more = ((("data", each), value) for each, value in values.items())
            return with_advice(with_correction(unset, key._replace(path=path), value, *more), advice)
    keys = list(_secret_keys(view, environment, name))
    if len(keys) != 1:
        return unset
    secret, key_name = keys[0].name, keys[0].path[-1]
    advice = tr("Set {name} from the key {key} of the Secret {secret}.", name=name, key=key_name, secret=secret)
    entry = {"name": name, "valueFrom": {"secretKeyRef": {"name": secret, "key": key_name}}}
    return with_advice(with_correction(unset, environment.place_of(name), entry), advice)


def _secret_keys(view: View, environment: Environment, name: str) -> Iterator[Field]:
    """A general key such as `password` counts only in a Secret that the Pod uses, or that is named after its server."""
    if environment.last(name):  # it has an entry, whose value is empty
        return
    pod, namespace = environment.pod.pod, environment.pod.root.namespace
    read = {each.key for each in environment.variables if each.is_in_env}
    taken = _secrets_of_siblings(view, environment)
    for secret in (each for each in view.objects.all(SECRETS, namespace) if key_of(each).name not in taken):
        own = key_of(secret).name
        is_for_server = f"{SECRETS}/{own}" in used_by(pod) or is_related(name.partition("_")[0], own)
        for key in secret.get("data") or ():
            field = Field(SECRETS, namespace, own, ("data", key))
            is_password = is_for_server and name.endswith("PASSWORD") and PASSWORD_KEY.fullmatch(key)
            if field not in read and (key == name or is_same_setting(key, name) or is_password):
                yield field


def _secrets_of_siblings(view: View, environment: Environment) -> set[str]:
    """Return the Secrets of other workloads that run the same image."""
    repository, workload = environment.container["image"].partition(":")[0], workload_of(environment.pod.pod)
    names = set()
    for pod in view.objects.all("pods", environment.pod.root.namespace):
        images = {each["image"].partition(":")[0] for each in pod["spec"]["containers"]}
        if repository in images and workload_of(pod) != workload:
            names |= {each.rstrip("?").removeprefix(f"{SECRETS}/") for each in used_by(pod)}
    return names
