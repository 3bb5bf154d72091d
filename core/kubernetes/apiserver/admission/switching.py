"""Enables and disables admission plugins for one cluster.

A real API server must restart with `--enable-admission-plugins` or `--disable-admission-plugins`. Here every transaction
reads the setting, so a change applies to the next write in every process.
"""

from collections.abc import Callable, Mapping
from sys import modules

from core.journal import announce
from core.journal.events import AdmissionSwitched, Before
from core.kubernetes.apiserver.admission.base import Plugin
from core.kubernetes.apiserver.admission.registry import PLUGINS
from core.kubernetes.etcd import Group, Transaction
from core.lib.language import noted
from core.models import Cluster

BUILT_IN = noted(
    "{name} cannot be disabled: in a real API server, this check is built into role storage and is not a plugin"
)
BY_FLAG = noted(
    "in the kubeadm layout, set {flag} in /etc/kubernetes/manifests/kube-apiserver.yaml on the control plane nodes"
)
ALREADY = {True: noted("{name} is already enabled"), False: noted("{name} is already disabled")}
SWITCHED = {
    True: noted("{name} is enabled: it applies to write requests from now on"),
    False: noted("{name} is disabled: existing objects keep the changes that it made"),
}


class UnknownPlugin(LookupError):
    """No admission plugin has this name. `names` lists the valid ones."""

    def __init__(self, name: str) -> None:
        self.names = [plugin.name for plugin in PLUGINS]
        super().__init__(
            noted("unknown admission plugin {name!r}; choose from: {names}", name=name, names=", ".join(self.names))
        )


class NotSwitched(ValueError):
    """The plugin is already in the requested state, or cannot be switched. The message says which."""


def is_on(cluster: Cluster, plugin: type[Plugin]) -> bool:
    """Return whether an admission plugin is enabled in the cluster."""
    return bool(cluster.admission.get(plugin.name, plugin.on_by_default))


def purpose(plugin: type[Plugin]) -> str:
    """Return a plugin's description: the first paragraph of its module docstring, without the plugin's name."""
    manual = modules[plugin.__module__].__doc__ or ""
    return " ".join(manual.split("\n\n")[0].split()).partition(": ")[2]


def switch(cluster: Cluster, name: str, on: bool, *, by: str = "", now: Callable[[Cluster], float]) -> str:
    """Enable or disable an admission plugin, and return a message for the user. Raises UnknownPlugin or NotSwitched."""
    plugin = next((one for one in PLUGINS if one.name == name), None)
    if plugin is None:
        raise UnknownPlugin(name)
    with Group(cluster.pk, now).transaction() as transaction:
        row = transaction.cluster
        if is_on(row, plugin) == on:
            raise NotSwitched(ALREADY[on].format(name=name))
        if plugin.is_built_in:
            raise NotSwitched(BUILT_IN.format(name=name))
        if row.is_kubeadm or plugin.needs_file:
            raise NotSwitched(BY_FLAG.format(flag=f"--{'enable' if on else 'disable'}-admission-plugins"))
        _store(transaction, plugin, on, by)
    announce(transaction)
    cluster.refresh_from_db()
    return SWITCHED[on].format(name=name)


def follow_flags(transaction: Transaction, choices: Mapping[str, object]) -> None:
    """Enable the plugins as an API server's flags say. Those that `choices` does not name get their default."""
    for plugin in PLUGINS:
        on = bool(choices.get(plugin.name, plugin.on_by_default))
        if not plugin.is_built_in and on != is_on(transaction.cluster, plugin):
            _store(transaction, plugin, on, "kube-apiserver")


def _store(transaction: Transaction, plugin: type[Plugin], on: bool, by: str) -> None:
    row = transaction.cluster
    transaction.record(Before("cluster", {"admission": {"admission": row.admission}}))
    others = {known: choice for known, choice in row.admission.items() if known != plugin.name}
    row.admission = others if on == plugin.on_by_default else others | {plugin.name: on}
    Cluster.objects.filter(pk=row.pk).update(admission=row.admission)
    transaction.record(AdmissionSwitched(plugin.name, on, by))
