"""Notices about a database that writes its data beside its volume."""

import re
from collections.abc import Iterator

from core.analysis.references.stores import NOT_DATA, SERVERS, STATELESS_VOLUMES, data_directory, settings_of
from core.analysis.why.answer import holds
from core.analysis.why.mismatches import path_text, with_field
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import Server, contains, servers_of
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.lib.kube.objects import Key, Obj
from core.lib.kube.storage import CLAIMS
from core.lib.language import marked, tr

OTHER_PURPOSE = re.compile(r"backup|dump|restore|import|export|script|archive|wal\b|mysql-files|^/(?:dev|proc|sys)\b")
BESIDE = marked(
    "The container {container} keeps its data in {directory}, but the volume {name} is mounted at {path}, "
    "so the data is lost when the container is replaced"
)


def data_beside_volumes(view: View) -> Iterator[Notice]:
    """Yield the databases that mount a persistent volume, but have no volume at their data directory.

    They get no correction, because any edit replaces the container, and thereby deletes its data.
    """
    for server in servers_of(view):
        directory = _directory_of(view, server)
        if not directory or any(contains(each["mountPath"], directory) for each in server.mounts):
            continue
        for index, mount in enumerate(server.mounts):
            if _is_meant_for_data(server, mount):
                yield _notice(view, server, index, directory)
                break


def _directory_of(view: View, server: Server) -> str:
    """Return the data directory. A reader who may not see commands and ConfigMaps learns only of the image's own."""
    if server.image.program not in SERVERS:
        return ""
    namespace, configmaps, harmless = server.template.source.root.namespace, [], []
    for source in server.container.get("envFrom") or ():
        if source.get("prefix"):
            return ""
        if reference := source.get("configMapRef"):
            configmaps.append(view.objects.get("configmaps", namespace, reference["name"]))
        elif not _may_move_data(server, view.objects.get("secrets", namespace, source["secretRef"]["name"])):
            harmless.append(source)
    sources = [each for each in server.container.get("envFrom") or () if each not in harmless]
    container = server.container | {"envFrom": sources}
    directory = data_directory(container, "\n".join(settings_of(container, filter(None, reversed(configmaps)))))
    is_public = view.shows_commands or directory == data_directory({"image": container["image"]}, "")
    return directory if is_public else ""


def _may_move_data(server: Server, secret: Obj | None) -> bool:
    """Only the keys of the Secret are read."""
    variables = SERVERS[server.image.program].variables
    return secret is None or any(re.fullmatch(variables, key) for key in secret.get("data") or ())


def _is_meant_for_data(server: Server, mount: Obj) -> bool:
    volume = server.template.volumes.get(mount["name"])
    if volume is None or volume.keys() <= STATELESS_VOLUMES or mount.get("readOnly"):
        return False
    return not NOT_DATA.search(mount["mountPath"]) and not OTHER_PURPOSE.search(f"{mount['mountPath']} {mount['name']}")


def _notice(view: View, server: Server, index: int, directory: str) -> Notice:
    template, field, name = server.template, server.mount_field(index), server.mounts[index]["name"]
    text = tr(BESIDE, container=server.container["name"], directory=directory, name=name, path=field.value)
    if server.image.program == "postgres":  # it refuses the root of a disk, which has lost+found
        advice = tr("Set the variable PGDATA to {path}.", path=f"{field.value.rstrip('/')}/pgdata")
    else:
        advice = tr("Mount the volume at {directory}.", directory=directory)
    advice += " " + tr("Back up the data first, because that change replaces the container.")
    clause = holds(text, template.panel, path_text(field.path))
    claim = (template.volumes[name].get("persistentVolumeClaim") or {}).get("claimName")
    related = (address_of(CLAIMS, Key(field.namespace, claim)),) if claim else ()
    clause = with_field(view, clause, field, field.value, directory, advice)
    return Notice(NoticeKind.DATA_BESIDE_VOLUME, template.panel, clause, related)
