"""Responds to curl and wget in the place of the hosts that the workstation can download from."""

from functools import partial

from core.lib.kube.streams import DialResult
from core.lib.language import marked, tr
from core.linux.kernel import outside, processes
from core.linux.kernel.calls.processes import NOT_SIMULATED
from core.linux.kernel.calls.replay import Blocked
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.interfaces import Certificate
from core.linux.programs.http import HEAD_MAX, HttpError, Request, parse_request
from core.simulator.engine.nodes.kit_server import download_response
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.downloads import Downloads
from core.terminal.workstation.kernel import DirectSystem, NewConnection, WorkstationKernel
from core.terminal.workstation.runner import Runner

ONLY_DOWNLOADS = marked("the workstation has no internet access; it can only download files from this host")


async def serve(downloads: Downloads, kernel: WorkstationKernel, runner: Runner, new: NewConnection) -> None:
    """Respond to one request. A refusal ends the client, because it would save an error page as the file."""
    await runner.call(partial(_accept, kernel, new))
    try:
        request = await runner.call(partial(_request_in, new.stream))
        if request is None or request.method not in ("GET", "HEAD"):
            raise Refused(tr(ONLY_DOWNLOADS))
        scheme = "http" if new.connection.tls is None else "https"
        status, content = await downloads.get(to_text(f"{scheme}://{request.header('Host')}{request.target}"))
    except Refused as error:
        await runner.call(partial(_refuse, kernel, new, str(error)))
    else:
        response = download_response(int(status), content)
        await runner.call(partial(new.stream.write, response.encode(request.method)))
    await runner.call(new.stream.close)


def _accept(kernel: WorkstationKernel, new: NewConnection) -> None:
    name = new.connection.tls
    certificate = None if name is None else list(Certificate(names=[name], is_public=True))
    new.connection.result = list(DialResult(certificate=certificate))
    kernel.notify(new.task, new.key)


def _request_in(stream: outside.Stream) -> Request | None:
    try:
        request = parse_request(stream.file.buffer)
    except HttpError:
        return None
    if request is None and not stream.file.eof and len(stream.file.buffer) < HEAD_MAX:
        raise Blocked
    stream.read()
    return request


def _refuse(kernel: WorkstationKernel, new: NewConnection, message: str) -> None:
    if new.process.status is None:
        DirectSystem(kernel, new.task, new.process).write_notice(from_text(message))
        processes.end(kernel, new.task, new.process, NOT_SIMULATED)
