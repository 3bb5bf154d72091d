"""Notices about a database that writes its data beside its volume."""

import re
from collections.abc import Iterator

from core.analysis.references.stores import NOT_DATA, SERVERS, STATELESS_VOLUMES, data_directory, settings_of
from core.analysis.why.answer import holds
from core.analysis.why.mismatches import path_text, with_correction, with_field
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import Server, contains, servers_of
from core.analysis.why.shared_sentences import MOUNT_AT
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.lib.kube.objects import Key, Obj
from core.lib.kube.storage import CLAIMS
from core.lib.language import marked, tr

OTHER_PURPOSE = re.compile(r"backup|dump|restore|import|export|script|archive|wal\b|mysql-files|^/(?:dev|proc|sys)\b")
NODE_SYSTEM = re.compile(r"/(?:$|(?:dev|etc|lib|proc|run|sys|usr/share|var/log|var/run)(?:/|$))")
INLINE_VOLUMES = {"csi"}  # they end with their Pod, and usually hold secrets or certificates
SUB_PATH = "pgdata"
BESIDE = marked(
    "The container {container} keeps its data in {directory}, but the volume {name} is mounted at {path}, "
    "so the data is lost when the container is replaced"
)


def data_beside_volumes(view: View) -> Iterator[Notice]:
    """Yield the databases that mount a persistent volume, but have no volume at their data directory."""
    for server in servers_of(view):
        directory = _directory_of(view, server)
        if not directory or any(contains(each["mountPath"], directory) for each in server.mounts):
            continue
        misplaced = [index for index, mount in enumerate(server.mounts) if _is_meant_for_data(server, mount)]
        if misplaced:
            yield _notice(view, server, misplaced, directory)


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
    if volume is None or volume.keys() <= STATELESS_VOLUMES | INLINE_VOLUMES or mount.get("readOnly"):
        return False
    if _is_part_of_node(volume.get("hostPath") or {}):
        return False
    return not NOT_DATA.search(mount["mountPath"]) and not OTHER_PURPOSE.search(f"{mount['mountPath']} {mount['name']}")


def _is_part_of_node(host_path: Obj) -> bool:
    is_directory = host_path.get("type", "") in ("", "Directory", "DirectoryOrCreate")
    return not is_directory or bool(NODE_SYSTEM.match(host_path.get("path", "")))


def _notice(view: View, server: Server, misplaced: list[int], directory: str) -> Notice:
    index, template = misplaced[0], server.template
    field, mount = server.mount_field(index), server.mounts[index]
    target = next((each for each in server.image.volumes if contains(each, directory)), directory)
    has_sub_path = mount.get("subPath") or mount.get("subPathExpr")
    is_refused = server.image.program == "postgres" and target == directory and not has_sub_path
    if is_refused:  # initdb refuses the root of a disk, which has lost+found
        advice = tr("Mount the volume with mountPath: {path} and subPath: {name}.", path=target, name=SUB_PATH)
    else:
        advice = tr(MOUNT_AT, directory=target)
    advice += " " + tr("Back up the data first, because that change replaces the container.")
    text = tr(BESIDE, container=server.container["name"], directory=directory, name=mount["name"], path=field.value)
    clause = with_field(view, holds(text, template.panel, path_text(field.path)), field, field.value, directory, advice)
    if len(misplaced) == 1:
        more = [(server.mount_field(index, "subPath").path, SUB_PATH)] if is_refused else []
        clause = with_correction(clause, field, target, *more)
    claim = (template.volumes[mount["name"]].get("persistentVolumeClaim") or {}).get("claimName")
    related = (address_of(CLAIMS, Key(field.namespace, claim)),) if claim else ()
    return Notice(NoticeKind.DATA_BESIDE_VOLUME, template.panel, clause, related)
