"""Notices about a configuration file that is mounted where its server does not read it."""

import re
from collections.abc import Iterator
from posixpath import basename, dirname

from core.analysis.references.stores import names_configuration
from core.analysis.why.answer import Clause, holds
from core.analysis.why.mismatches import path_text, with_correction, with_field
from core.analysis.why.mounted_files import MOUNT_AT
from core.analysis.why.nginx_paths import SITE_PATTERN, SUFFIX, TEMPLATES, is_read, read_patterns, right_path
from core.analysis.why.notices.files import File, Files, files_of
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import Server, contains, servers_of
from core.analysis.why.view import View
from core.lib.language import marked, tr
from core.linux.programs.servers.apache import MAIN_FILES
from core.linux.programs.servers.nginx.main import MAIN_FILE
from core.linux.programs.servers.nginx.syntax import parse

NGINX_IMAGES = re.compile(r"/(?:library/nginx|nginx/nginx|nginxinc/nginx-unprivileged)[:@]")
NGINX_SCRIPTS = "/docker-entrypoint.d"
HTTPD_FILE = MAIN_FILES[0]
TEXT_MAX = 32 << 10  # characters of a file that are parsed
UNREAD = marked("{server} does not read {path}, which comes from the ConfigMap {name}")


def unread_configuration(view: View) -> Iterator[Notice]:
    """Yield the volumes that have configuration files for a server, of which it reads none."""
    for server in servers_of(view):
        if has_start_hook(server):
            continue
        if is_plain_nginx(server):
            clauses = _of_nginx(view, server, files_of(view, server))
        elif is_plain_httpd(server):
            clauses = _of_httpd(view, server, files_of(view, server))
        elif server.image.program == "redis-server":
            clauses = _of_redis(view, server, files_of(view, server))
        else:
            continue
        yield from (Notice(NoticeKind.UNREAD_CONFIGURATION, server.template.panel, each) for each in clauses)


def has_start_hook(server: Server) -> bool:
    """Return whether a script runs at the start, which could copy any file."""
    has_script = any(contains(NGINX_SCRIPTS, each["mountPath"]) for each in server.mounts)
    return has_script or "postStart" in (server.container.get("lifecycle") or {})


def is_plain_nginx(server: Server) -> bool:
    """Return whether it is an official nginx image that starts from the usual main file."""
    return bool(NGINX_IMAGES.search(server.image.name)) and {"-c", "-p"}.isdisjoint(server.arguments)


def is_plain_httpd(server: Server) -> bool:
    """Return whether it is the official httpd image with its default command."""
    return "/library/httpd" in server.image.name and not server.arguments


def is_nginx_configuration(file: File) -> bool:
    """Return whether a file is a main configuration or has a `server` block."""
    return not _top_blocks(file).isdisjoint(("http", "server"))


def _top_blocks(file: File) -> set[str]:
    return {each.name for each in parse(file.text[:TEXT_MAX], file.path) if each.block is not None}


def _of_nginx(view: View, server: Server, files: Files) -> Iterator[Clause]:
    patterns = _nginx_patterns(server, files)
    if patterns is None:
        return
    candidates = [each for each in files.known if is_nginx_configuration(each)]
    used = {each.configmap for each in candidates if is_read(each.path, patterns)}
    for file in {each.configmap: each for each in reversed(candidates) if each.configmap not in used}.values():
        is_main = "http" in _top_blocks(file)
        if not is_main and SITE_PATTERN not in patterns:
            reason = tr("The mounted {main} has no include for it", main=MAIN_FILE)
            advice = tr("Add an include for it to the http block of {main}.", main=MAIN_FILE)
            yield _clause(view, server, file, "nginx", reason, advice)
            continue
        reason = tr("It reads {main}, which includes {pattern}", main=MAIN_FILE, pattern=SITE_PATTERN)
        yield _moved(view, server, files, file, "nginx", reason, right_path(file.path, is_main=is_main))


def _nginx_patterns(server: Server, files: Files) -> list[str] | None:
    """Return the patterns of the files that nginx can read, or None if that depends on a file that is not known."""
    variables = [each["name"] for each in server.container.get("env") or ()]
    may_move_templates = server.container.get("envFrom") or any(name.startswith("NGINX_ENVSUBST") for name in variables)
    if may_move_templates or any(len(each.text) > TEXT_MAX for each in files.known if is_nginx_configuration(each)):
        return None
    has_main = any(each.path == MAIN_FILE for each in files.known)
    if not has_main and any(contains(each["mountPath"], MAIN_FILE) for each in server.mounts):
        return None  # it is unknown, or nginx does not start
    patterns = read_patterns({each.path: each.text[:TEXT_MAX] for each in files.known})
    inputs = [*patterns, f"{TEMPLATES}*{SUFFIX}", f"{TEMPLATES}*/*{SUFFIX}"]
    is_unknown = any("$" in each or any(_may_provide(path, each) for path in files.unknown) for each in inputs)
    return None if is_unknown else patterns


def _may_provide(mount_path: str, pattern: str) -> bool:
    return contains(mount_path, pattern) or is_read(mount_path, [pattern])


def _of_httpd(view: View, server: Server, files: Files) -> Iterator[Clause]:
    if any(contains(each["mountPath"], HTTPD_FILE) for each in server.mounts):
        return
    for file in files.known:
        if file.key == basename(HTTPD_FILE) and not contains(dirname(HTTPD_FILE), file.path):
            reason = tr("It reads {main}", main=HTTPD_FILE)
            advice = tr(MOUNT_AT, path=HTTPD_FILE, name=file.name)
            yield _clause(view, server, file, "httpd", reason, advice)


def _of_redis(view: View, server: Server, files: Files) -> Iterator[Clause]:
    """There is no correction, because a restart deletes the data in memory."""
    if names_configuration(server.arguments) or "--include" in server.arguments:
        return
    if file := next((each for each in files.known if basename(each.path) == "redis.conf"), None):
        reason = tr("It reads a configuration file only if its first argument names one")
        advice = tr("Start it with the command {command}.", command=f"redis-server {file.path}")
        yield _clause(view, server, file, "Redis", reason, advice)


def _moved(view: View, server: Server, files: Files, file: File, name: str, reason: str, target: str) -> Clause:
    """Return the clause for a file that belongs at `target`. A mount that has nothing else is moved there."""
    clause = _clause(view, server, file, name, reason, tr(MOUNT_AT, path=target, name=file.name))
    others = [each["mountPath"] for index, each in enumerate(server.mounts) if index != file.mount]
    has_rival = any(is_nginx_configuration(each) for each in files.known if each != file)
    if files.of_mount(file.mount) != [file] or has_rival or any(contains(path, target) for path in others):
        return clause
    sub_path = server.mount_field(file.mount, "subPath").path, file.name
    return with_correction(clause, server.mount_field(file.mount), target, sub_path)


def _clause(view: View, server: Server, file: File, name: str, reason: str, advice: str) -> Clause:
    field = server.mount_field(file.mount)
    text = f"{tr(UNREAD, server=name, path=file.path, name=file.configmap)}. {reason}"
    clause = holds(
        text, server.template.panel, path_text(field.path), cited=[("configmaps", field.namespace, file.configmap)]
    )
    return with_field(view, clause, field, field.value, "", advice)
