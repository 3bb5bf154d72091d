"""Finds the part of an nginx configuration that would have served a request, but that nginx does not use."""

from collections.abc import Iterator, Mapping
from posixpath import dirname, join, normpath, relpath

from core.analysis.why.answer import Clause, fails
from core.analysis.why.mismatches import with_correction, with_field
from core.analysis.why.nginx_paths import DEFAULT_SITE, is_read, read_patterns, right_path, written_path
from core.analysis.why.servers import addresses, settings
from core.analysis.why.servers.model import Unserved
from core.analysis.why.servers.settings import Origin
from core.analysis.why.servers.volumes import covering, mounts_of
from core.lib.language import tr
from core.linux.kernel.encoding import to_text
from core.linux.programs.servers.nginx.config import Block
from core.linux.programs.servers.nginx.main import MAIN_FILE
from core.linux.programs.servers.nginx.syntax import Directive, parse, walk

SIZE_MAX = 64 << 10  # of a file that is parsed


def _loaded(request: Unserved) -> Mapping[str, str | None]:
    """Return the files as a running nginx has read them, with None for those of the image."""
    processes = request.record.task.processes if request.record and request.record.task else ()
    return next((each.state["loaded"]["files"] for each in processes if "files" in each.state.get("loaded", ())), {})


def _origins(request: Unserved) -> dict[str, Origin]:
    return settings.files_of(request.view, request.pod, request.container)


def loaded_origins(request: Unserved) -> list[Origin]:
    """Return the files from ConfigMaps and Secrets that nginx has read. After it has exited, go by their includes."""
    origins = _origins(request)
    if loaded := _loaded(request):
        return [each for path, each in origins.items() if written_path(path) in loaded]
    if not request.reason.place.startswith(dirname(MAIN_FILE)):
        return []
    patterns = read_patterns({path: each.text[:SIZE_MAX] for path, each in origins.items() if each.text is not None})
    return [each for path, each in origins.items() if is_read(path, patterns)]


def _directives(origin: Origin) -> list[Directive]:
    return list(walk(parse((origin.text or "")[:SIZE_MAX], origin.file)))


def location_paths(request: Unserved) -> Iterator[str]:
    """Yield the paths for which the user's configuration has a location of their own."""
    for directive in (each for origin in loaded_origins(request) for each in _directives(origin)):
        modifier, path = Block(directive).selector if directive.name == "location" else ("~", "")
        inner = directive.block or ()
        is_served = any(
            each.name == "proxy_pass" or (each.name, each.args[:1]) == ("return", ["200"]) for each in inner
        )
        if is_served and not modifier.startswith("~") and path.startswith("/"):
            yield path


def outdated_configuration(request: Unserved) -> Clause | None:
    """nginx reads its files only when it starts or reloads."""
    loaded = _loaded(request)
    for origin in loaded_origins(request):
        if origin.text is not None and (text := loaded.get(origin.file)) is not None and to_text(text) != origin.text:
            clause = fails(tr("nginx has not reloaded {file}", file=origin.file), *request.proof)
            return addresses.outdated(request.view, clause, origin)
    return None


def loaded_line(request: Unserved, origin: Origin) -> str:
    """Return a line of a file as a running nginx has read it, or nothing."""
    lines = to_text(_loaded(request).get(origin.file) or "").split("\n")
    return lines[origin.line - 1] if 0 < origin.line <= len(lines) else ""


def unused_configuration(request: Unserved) -> Clause | None:
    """Explain a request that the image's own server got, although the user has written one that serves it."""
    if stale := outdated_configuration(request):
        return stale
    place = request.reason.place
    if not place.startswith(DEFAULT_SITE) or settings.at_place(request.view, request.pod, request.container, place):
        return None
    for origin in _origins(request).values():
        directives = _directives(origin)
        has_server = any(each.name == "server" and each.block for each in directives)
        if has_server and _serves(directives, request.path):
            if origin in loaded_origins(request):
                return _other_server(request, origin)
            return None if _has_unknown_includes(request) else _unread(request, origin, directives)
    return None


def _has_unknown_includes(request: Unserved) -> bool:
    """Return whether nginx has exited, and has read a file from a Secret."""
    return not _loaded(request) and any(each.text is None for each in loaded_origins(request))


def _serves(directives: list[Directive], path: str) -> bool:
    selectors = [Block(each).selector for each in directives if each.name == "location"]
    return not (path and selectors) or any(path.startswith(prefix) or "~" in modifier for modifier, prefix in selectors)


def _other_server(request: Unserved, origin: Origin) -> Clause:
    text = tr(
        "The image's server in {default} got the request, and not the one in {file}, whose listen or server_name differs",
        default=DEFAULT_SITE,
        file=origin.file,
    )
    advice = tr(
        "Replace {path} with your own server, or send the request to your server's port and name.",
        path=DEFAULT_SITE,
    )
    field = request.pod.field_at(*request.container.path, "volumeMounts")
    return with_field(
        request.view, fails(text, *request.proof, cited=[origin.field.address]), field, origin.file, "", advice
    )


def _unread(request: Unserved, origin: Origin, directives: list[Directive]) -> Clause:
    is_main = any(each.name == "http" for each in directives)
    text = tr("nginx does not read {file}, so it runs with the configuration of its image", file=origin.file)
    clause = fails(text, *request.proof, cited=[origin.field.address])
    mount = covering(list(mounts_of(request, request.container)), origin.file)
    if mount is None:
        return clause
    field, wanted = request.pod.field_at(*mount.path, "mountPath"), right_path(origin.file, is_main=is_main)
    advice = tr("Mount the file at {path}, with subPath.", path=wanted)
    clause = with_field(request.view, clause, field, mount.entry["mountPath"], wanted, advice)
    siblings = [each for each in _origins(request) if mount.covers(each)]
    if len(siblings) > 1:  # they would vanish
        return clause
    name = normpath(join(mount.entry.get("subPath", ""), relpath(origin.file, mount.at)))
    return with_correction(clause, field, wanted, ((*mount.path, "subPath"), name))
