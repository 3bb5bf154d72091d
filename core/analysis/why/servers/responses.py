"""The reasons that need no file and no other server: a route, a method, a login, an option, or the server's own state."""

from core.analysis.why.answer import Clause, assumes, fails, holds, waits
from core.analysis.why.formatting import quoted, short_list
from core.analysis.why.log_lines import last_line
from core.analysis.why.mismatches import with_correction, with_field
from core.analysis.why.mounted_files import COMES_FROM
from core.analysis.why.servers import nginx, settings
from core.analysis.why.servers.model import Finding, Unserved
from core.analysis.why.shared_sentences import SET_VARIABLE
from core.analysis.why.similarity import is_same_setting
from core.lib.kube.pods import node_of
from core.lib.language import marked, tr
from core.lib.language.durations import span

PATHS_MAX = 6
REDIS_OPTIONS = {
    "protected-mode": marked("In protected mode, Redis needs a password for clients outside the Pod. Set requirepass."),
    "replicaof": marked("A replica is read-only. Send writes to the primary."),
    "maxmemory": marked("Raise maxmemory, or store less data."),
}


def no_route(request: Unserved) -> Finding:
    """List the paths that the server has."""
    paths = tuple(request.reason.detail.split())
    text = tr("Container {name} serves no path {path}", name=request.name, path=request.shown(request.reason.about))
    if paths:
        text += ". " + tr("It serves {paths}", paths=request.shown(short_list(paths, PATHS_MAX)))
    return Finding((fails(text, *request.proof),), blames_request=True, paths=paths)


def wrong_method(request: Unserved) -> Finding:
    """List the methods that the server accepts."""
    method, allowed = request.shown(request.reason.about), short_list(request.reason.detail.split())
    text = tr(
        "Container {name} does not accept the method {method} for this path, only {allowed}",
        name=request.name,
        method=method,
        allowed=allowed,
    )
    return Finding((fails(text, *request.proof),), blames_request=True)


def no_login(request: Unserved) -> Finding:
    """Name the setting that requires a login."""
    paths = tuple(request.reason.detail.split())
    text = tr("Container {name} requires a login for this request, but the client sent none", name=request.name)
    if paths:
        text += ". " + tr("These paths need none: {paths}", paths=request.shown(short_list(paths, PATHS_MAX)))
    return Finding((fails(text, *request.proof), *_login_setting(request)), blames_request=True, paths=paths)


def wrong_login(request: Unserved) -> Finding:
    """Name the file or the setting that has the accepted logins. Never show one."""
    if request.reason.detail == "user":
        text = tr("Container {name} refuses the login, because the user does not exist", name=request.name)
    else:
        text = tr("Container {name} refuses the login, because the credentials are wrong", name=request.name)
    return Finding((fails(text, *request.proof), *_login_setting(request)), blames_request=True)


def unused_login(request: Unserved) -> Finding:
    """The client has a password, but the server has none."""
    text = tr(
        "The client sent a password, but container {name} runs without {setting}, and refuses any password",
        name=request.name,
        setting=request.reason.about,
    )
    advice = tr("Give the server that password, or remove it from the client.")
    field = request.pod.field_at(*request.container.command_path)
    return Finding((with_field(request.view, fails(text, *request.proof), field, "", "", advice),))


def _login_setting(request: Unserved) -> list[Clause]:
    where, setting = (request.view, request.pod, request.container), request.reason.about
    if setting.startswith("/"):
        text = tr("It reads the accepted logins from {file}", file=request.shown_file(setting))
        origin = settings.files_of(*where).get(setting)
        if origin:
            text += ". " + tr(COMES_FROM, path=origin.file, name=origin.field.name)
    elif origin := _origin_of(request, setting):
        text = tr("{setting} is set in {origin}", setting=setting, origin=origin.label)
    else:
        return []
    cited = [origin.field.address] if origin and origin.is_stored else []
    return [holds(text, request.pod.address, "spec.containers", cited=cited, fields=[origin.field] if origin else [])]


def _origin_of(request: Unserved, setting: str) -> settings.Origin | None:
    where = request.view, request.pod, request.container
    if request.reason.place or not setting:
        return settings.at_place(*where, request.reason.place)
    spellings = settings.word_pattern(setting.lstrip("-")), settings.word_pattern(f"--{setting.lstrip('-')}")
    patterns = (*spellings, settings.word_pattern(f"-{setting.lstrip('-')}"))
    return next((each for pattern in patterns for each in settings.containing(*where, pattern)), None)


def directive(request: Unserved) -> Finding:
    """Name the line of the configuration that rejects the request."""
    reason, origin = request.reason, _origin_of(request, "")
    values = {"name": request.name, "directive": request.shown(reason.about)}
    if not reason.place:
        text = tr("Container {name} rejects the request because of its default “{directive}”", **values)
        advice = tr("Set that directive in the server's configuration.")
        field = request.pod.field_at(*request.container.path, "volumeMounts")
        own = next(iter(nginx.loaded_origins(request)), settings.Origin(field, None))
        return Finding((settings.with_origin(request.view, fails(text, *request.proof), own, advice),))
    place = origin.label if origin else request.shown_file(reason.place)
    text = tr("Container {name} rejects the request because of “{directive}” in {place}", place=place, **values)
    clause = fails(text, *request.proof)
    if stale := nginx.outdated_configuration(request):
        return Finding((clause, stale))
    advice = tr("If the server should serve this request, change that directive.")
    return Finding((settings.with_origin(request.view, clause, origin, advice) if origin else clause,))


def option(request: Unserved) -> Finding:
    """Name the argument or the variable with which the server fails on purpose."""
    name, origin = request.reason.about, _origin_of(request, request.reason.about)
    text = tr("Container {name} fails this request because of the setting {setting}", name=request.name, setting=name)
    advice = tr(REDIS_OPTIONS[name]) if name in REDIS_OPTIONS else tr("Remove or change {setting}.", setting=name)
    origin = origin or settings.Origin(request.pod.field_at(*request.container.command_path), None)
    clause = settings.with_origin(request.view, fails(text, *request.proof), origin, advice, name)
    is_switch = name in ("--unhealthy", "--unready") and origin.text in (name, f"{name}=true")
    return Finding((with_correction(clause, origin.field, None) if is_switch else clause,))


def unset_variable(request: Unserved) -> Finding:
    """Name the variable, and one that the Pod sets under a near name."""
    name, variables = request.reason.about, settings.variables_of(request.view, request.pod, request.container)
    text = tr(
        "Container {name} serves this path only if the variable {variable} is set", name=request.name, variable=name
    )
    clause, advice = fails(text, *request.proof), tr(SET_VARIABLE, name=name)
    if name in variables:
        clause = clause._replace(text=f"{clause.text} {tr('It was empty when the container started.')}")
        return Finding((settings.with_origin(request.view, clause, variables[name], advice, name),))
    field, found = request.pod.field_at(*request.container.path, "env"), short_list(sorted(variables))
    if found:
        clause = clause._replace(text=f"{clause.text} {tr('Found instead: {values}.', values=found)}")
    clause = with_field(request.view, clause, field, name, found, advice)
    entries = enumerate(request.container.spec.get("env") or ())
    near = [index for index, each in entries if is_same_setting(each["name"], name)]
    if len(near) == 1:
        clause = with_correction(clause, field._replace(path=(*field.path, near[0], "name")), name)
    return Finding((clause,))


def delayed(request: Unserved) -> Finding:
    """The client gave up before the server's own delay ended."""
    time = span(float(request.reason.about))
    text = tr(
        "Container {name} waits {time} before it responds, which is longer than the client waits",
        name=request.name,
        time=time,
    )
    return Finding((fails(text, *request.proof),))


def script_failed(request: Unserved) -> Finding:
    """Quote the error that the script has logged."""
    if code := request.reason.about:
        text = tr(
            "Container {name} runs a script for this path, which exited with {code}", name=request.name, code=code
        )
    else:
        text = tr("Container {name} runs a script for this path, which did not finish", name=request.name)
    disk = request.record and request.view.disk(node_of(request.pod.obj))
    lines = last_line(request.view, disk, request.record, finds_error=True) if disk and request.record else ()
    return Finding((fails(text, *request.proof), *lines))


def check_failed(request: Unserved) -> Finding:
    """Name the server's own health check."""
    if request.reason.about == "startup":
        return Finding((waits(tr("Container {name} has not finished starting", name=request.name), *request.proof),))
    text = tr("In container {name}, the health check “{check}” fails", name=request.name, check=request.reason.about)
    return Finding((fails(text, *request.proof),))


def stopping(request: Unserved) -> Finding:
    """The server has been asked to stop."""
    text = tr("Container {name} was shutting down or closing this port", name=request.name)
    return Finding((waits(text, *request.proof),))


def switched_off(request: Unserved) -> Finding:
    """An earlier request has changed the server."""
    text = tr(
        "An earlier request, {request}, made container {name} fail this check. A restart undoes that",
        request=request.reason.about,
        name=request.name,
    )
    return Finding((fails(text, *request.proof),))


def requested(request: Unserved) -> Finding:
    """The path exists for tests of failures."""
    path = request.shown(request.reason.about)
    text = tr("Container {name} fails on purpose, because {path} exists to test failures", name=request.name, path=path)
    return Finding((fails(text, *request.proof),), blames_request=True)


def built_in(request: Unserved) -> Finding:
    """No setting changes this response, so the image is what to change."""
    reason, image = request.reason, request.container.spec["image"]
    if reason.about:
        text = tr(
            "The image {image} fails this request once it has run for {time}",
            image=image,
            time=span(float(reason.about)),
        )
    elif reason.detail:
        text = tr(
            "The image {image} fails this request once it has served it {count} times", image=image, count=reason.detail
        )
    else:
        text = tr("The image {image} always fails this request", image=image)
    advice = tr("No setting of the Pod changes this. Use another version of the image, or another path.")
    field = request.pod.field_at(*request.container.path, "image")
    return Finding((with_field(request.view, fails(text, *request.proof), field, image, "", advice),))


def bad_request(request: Unserved) -> Finding:
    """The server cannot read the request."""
    text = tr(
        "Container {name} cannot read the request: {problem}", name=request.name, problem=quoted(request.reason.about)
    )
    return Finding((fails(text, *request.proof),))


def expects_tls(request: Unserved) -> Finding:
    """The client spoke plain HTTP."""
    text = tr(
        "This port of container {name} expects TLS, and responds with HTTP 400 to plain HTTP. Use HTTPS",
        name=request.name,
    )
    return Finding((fails(text, *request.proof),))


def other_protocol(request: Unserved) -> Finding:
    """The port is open, but not for HTTP."""
    text = tr(
        "Container {name} speaks {protocol} on this port, and does not serve HTTP requests there",
        name=request.name,
        protocol=request.reason.about,
    )
    return Finding((fails(text, *request.proof),))


def not_simulated(request: Unserved) -> Finding:
    """A gap in the simulator is not the user's mistake."""
    what = request.shown(request.reason.about)
    text = tr("cluster-viz does not simulate what this request needs ({what}). A real server may serve it", what=what)
    return Finding((holds(text, *request.proof),))


def stand_in(request: Unserved) -> Finding:
    """What a stand-in does is an assumption."""
    image = request.container.spec["image"]
    if not request.reason.about:
        text = tr(
            "A stand-in runs in place of {image}, and understands only HTTP. The real server may serve this",
            image=image,
        )
        return Finding((assumes(text, *request.proof),))
    text = tr(
        "A stand-in runs in place of {image}. It assumes from the words in {path} that the real server lacks this path",
        image=image,
        path=request.shown(request.reason.about),
    )
    return Finding((assumes(text, *request.proof),), blames_request=True)
