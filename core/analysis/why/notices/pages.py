"""Notices about pages that are mounted outside a web server's document root."""

from collections.abc import Iterator
from posixpath import basename, normpath

from core.analysis.why.answer import holds
from core.analysis.why.mismatches import path_text, with_correction, with_field
from core.analysis.why.notices.configuration import (
    has_start_hook,
    is_nginx_configuration,
    is_plain_httpd,
    is_plain_nginx,
)
from core.analysis.why.notices.files import Files, files_of
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import Server, contains, servers_of
from core.analysis.why.shared_sentences import MOUNT_AT
from core.analysis.why.view import View
from core.lib.language import marked, tr

NGINX_ROOT, HTTPD_ROOT = "/usr/share/nginx/html", "/usr/local/apache2/htdocs"
USUAL_ROOTS = (NGINX_ROOT, HTTPD_ROOT, "/var/www/html")
CONFIGURATION = {NGINX_ROOT: "/etc/nginx", HTTPD_ROOT: "/usr/local/apache2/conf"}
INDEX = "index.html"
UNSERVED = marked("{server} serves its default page from {root}, and not the volume {name} at {path}")


def unserved_files(view: View) -> Iterator[Notice]:
    """Yield the web servers with their default configuration whose pages are mounted somewhere else."""
    for server in servers_of(view):
        root = NGINX_ROOT if is_plain_nginx(server) else HTTPD_ROOT if is_plain_httpd(server) else ""
        if (
            not root
            or has_start_hook(server)
            or _mounts_near(server, root)
            or _mounts_near(server, CONFIGURATION[root])
        ):
            continue
        files = files_of(view, server)
        if any(map(is_nginx_configuration, files.known)):  # it would set another root
            continue
        misplaced = [index for index in range(len(server.mounts)) if _has_pages(server, files, index)]
        if misplaced:
            yield _notice(view, server, files, misplaced, root)


def _mounts_near(server: Server, directory: str) -> bool:
    paths = (each["mountPath"] for each in server.mounts)
    return any(contains(path, directory) or contains(directory, path) for path in paths)


def _has_pages(server: Server, files: Files, index: int) -> bool:
    has_index = any(basename(each.path) == INDEX for each in files.of_mount(index))
    return has_index or normpath(server.mounts[index]["mountPath"]) in USUAL_ROOTS


def _notice(view: View, server: Server, files: Files, misplaced: list[int], root: str) -> Notice:
    index = misplaced[0]
    field, name = server.mount_field(index), server.mounts[index]["name"]
    is_one_file = any(each.path == normpath(field.value) for each in files.of_mount(index))
    target = f"{root}/{INDEX}" if is_one_file else root
    text = tr(UNSERVED, server=server.image.program, root=root, name=name, path=field.value)
    clause = holds(text, server.template.panel, path_text(field.path))
    clause = with_field(view, clause, field, field.value, root, tr(MOUNT_AT, directory=target))
    if len(misplaced) == 1:
        clause = with_correction(clause, field, target)
    return Notice(NoticeKind.UNSERVED_FILES, server.template.panel, clause)
