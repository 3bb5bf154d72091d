"""Reads and writes the kubeconfig files of the workstation or a node. `contexts.py` interprets them.

No real program ever reads these files. One home directory serves all of a learner's clusters, so each has its own file.
"""

import posixpath
from base64 import b64encode
from copy import deepcopy
from dataclasses import dataclass, replace
from functools import partial

from core.lib.apimachinery import plainyaml
from core.lib.kube.controlplane import API_ADDRESS
from core.lib.kube.nesting import DEPTH_MAX
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import API_SERVER_ADDRESS, API_SERVER_PORT
from core.lib.language import marked, tr, translate_noted
from core.models import Cluster
from core.simulator.engine.files import TOO_LARGE
from core.simulator.engine.nodes.client_certificates import instance_authority
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.client import user_of
from core.terminal.kubectl.credentials import OWN_TOKEN
from core.terminal.kubectl.printers.formats import print_yaml
from core.terminal.kubectl.threads import compute

BYTES_MAX, FILES_MAX = 64 * 1024, 16
SECTIONS = {"clusters": "cluster", "contexts": "context", "users": "user"}

BAD_FILE = 'error: error loading config file "{path}": {why}'
NO_CONTEXT = 'error: context "{name}" does not exist'
NO_CURRENT = "error: current-context is not set"
NOT_A_CONFIG = marked("clusters, contexts and users must be lists of named entries; delete the file to start over")


@dataclass(slots=True)
class Kubeconfig:
    """`sections` maps `clusters`, `contexts` and `users` to their entries by name. `sources` are the merged files."""

    path: str
    current: str
    sections: dict[str, dict[str, Obj]]
    sources: tuple[Kubeconfig, ...] = ()

    @classmethod
    def initial(cls, cluster: Cluster, login: str, path: str = "") -> Kubeconfig:
        """Return the configuration with one context, for this cluster and user."""
        user = user_of(login).name
        name = f"{user}@{cluster.name}"
        contexts = {name: {"cluster": cluster.name, "user": user}}
        entry = {
            "server": server_url(cluster),
            "certificate-authority-data": b64encode(instance_authority().encode()).decode(),
        }
        clusters = {cluster.name: entry}
        return cls(path, name, {"clusters": clusters, "contexts": contexts, "users": {user: {"token": OWN_TOKEN}}})

    @property
    def contexts(self) -> dict[str, Obj]:
        """The contexts by name."""
        return self.sections["contexts"]

    def context(self, name: str = "") -> Obj:
        """Return a context, by default the current one. Raises Failed."""
        name = name or self.current
        if name not in self.contexts:
            raise Failed(NO_CONTEXT.format(name=name) if name else NO_CURRENT)
        return self.contexts[name]

    def source_of(self, section: str, name: str) -> Kubeconfig:
        """Return the file that defines an entry. A new entry belongs to the first file."""
        sources = self.sources or (self,)
        return next((each for each in sources if name in each.sections[section]), sources[0])

    def resolve_path(self, section: str, name: str, path: str) -> str:
        """Return the absolute form of a path in an entry."""
        return posixpath.join(posixpath.dirname(self.source_of(section, name).path), path)

    def as_object(self) -> Obj:
        """Return the configuration in the file's format."""
        lists = {
            section: [{field: entry, "name": name} for name, entry in sorted(self.sections[section].items())]
            for section, field in SECTIONS.items()
        }
        return {"apiVersion": "v1", "kind": "Config", "current-context": self.current, **lists}

    def encode(self) -> bytes:
        """Return the content of the file."""
        return print_yaml(self.as_object()).encode()


def server_url(cluster: Cluster) -> str:
    """Return the URL at which the workstation reaches the API server."""
    return f"https://{API_ADDRESS if cluster.is_kubeadm else API_SERVER_ADDRESS}:{API_SERVER_PORT}"


def listed_paths(files: Files, path: str = "") -> list[str]:
    """Return `path`, else the files in `$KUBECONFIG`, else `~/.kube/config`."""
    listed = [path] if path else [each for each in files.process.env.get("KUBECONFIG", "").split(":") if each]
    return list(dict.fromkeys(listed))[:FILES_MAX] or [_usual_path(files)]


async def load_kubeconfig(files: Files, path: str = "", *, may_create: bool = False) -> Kubeconfig:
    """Read and merge the `listed_paths`. Only `path` must exist, unless `may_create` is set. Raises Failed, Refused."""
    sources = [await _load(files, each, is_optional=may_create or not path) for each in listed_paths(files, path)]
    return merge_kubeconfigs(sources)


def merge_kubeconfigs(sources: list[Kubeconfig]) -> Kubeconfig:
    """Merge one or more files. The first one that sets a value wins."""
    current = next((each.current for each in sources if each.current), "")
    sections = {
        section: {name: dict(entry) for each in reversed(sources) for name, entry in each.sections[section].items()}
        for section in SECTIONS
    }
    return Kubeconfig(sources[0].path, current, sections, tuple(sources))


async def save_kubeconfig(files: Files, config: Kubeconfig, before: Kubeconfig) -> None:
    """Write each change since `before` to the file that it belongs to. Raises Failed."""
    changed = deepcopy(before)
    if config.current != before.current:
        changed.sources[0].current = config.current
    for section, entries in config.sections.items():
        for name in before.sections[section].keys() - entries.keys():
            del changed.source_of(section, name).sections[section][name]
        for name, entry in entries.items():
            changed.source_of(section, name).sections[section][name] = entry
    for old, new in zip(before.sources, changed.sources, strict=True):
        if new != old:
            content = await compute(new.encode)
            _check_size(new.path, len(content))
            await files.write(new.path, content)


def _usual_path(files: Files) -> str:
    return files.absolute(posixpath.join(files.process.env.get("HOME", "/"), ".kube/config"))


async def _load(files: Files, shown: str, *, is_optional: bool) -> Kubeconfig:
    """On the workstation, a missing `~/.kube/config` stands for the cluster's own file, which need not exist."""
    process, path, usual = files.process, files.absolute(shown), _usual_path(files)
    own = f"{usual}-{process.cluster.name}"
    if path in (usual, own) and not getattr(process, "node", "") and not await files.exists(path):
        if not await files.exists(own):
            return Kubeconfig.initial(process.cluster, process.login, own)
        path = own
    text = "" if is_optional and not await files.exists(path) else await files.read_text(path)
    return replace(await compute(partial(parse_kubeconfig, shown, text)), path=path)


def _check_size(path: str, size: int) -> None:
    if size > BYTES_MAX:
        raise Failed(BAD_FILE.format(path=path, why=translate_noted(TOO_LARGE.format(most=BYTES_MAX // 1024))))


def parse_kubeconfig(path: str, text: str) -> Kubeconfig:
    """Raises Failed."""
    _check_size(path, len(text))
    try:
        content = plainyaml.load(text.encode() or b"{}", DEPTH_MAX)[0] or {}
        sections = {
            section: {str(entry["name"]): {**(entry.get(field) or {})} for entry in content.get(section) or ()}
            for section, field in SECTIONS.items()
        }
        return Kubeconfig(path, str(content.get("current-context") or ""), sections)
    except plainyaml.YamlError as error:
        raise Failed(BAD_FILE.format(path=path, why=error)) from None
    except AttributeError, KeyError, TypeError:
        raise Failed(BAD_FILE.format(path=path, why=tr(NOT_A_CONFIG))) from None
