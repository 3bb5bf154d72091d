"""Answers a class's common reads with the built-in kubectl, because starting the real one takes most of their CPU time.

The output is held back until it is complete, so the real kubectl can still take over. A read is safe to repeat.
"""

import re
from contextlib import closing
from dataclasses import replace
from functools import partial
from itertools import groupby

from django.conf import settings

from core.lib.kube.errors import ApiError
from core.models.exam_pause import is_in_locked_exam
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.invocation import ErrorNotice, Failed, Notice, Output, TemplateFailed, error_text
from core.terminal.kubectl.cli.verbs.table import perform
from core.terminal.kubectl.cli.verified_forms import Form, form_of, has_verified_arguments
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.credentials import authenticate
from core.terminal.kubectl.errors import Unverified
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import in_thread

OUTPUT_MAX = 2 << 20  # characters that are held back
CONTROL_CHARACTER = re.compile(r"[\x00-\x09\x0b-\x1f]")  # kubectl escapes or aligns them, except in logs
YAML_OPERATOR = re.compile(r'"(=|<<)"')  # kubectl omits these quotes, which Python's YAML parser needs


async def answer(process: Process, command: Command) -> int | None:
    """Print the output of a command and return its exit status, or return None if it needs the real kubectl."""
    if not (settings.BUILT_IN_READS and process.cluster.guest and (form := form_of(command))):
        return None
    try:
        pieces = await in_thread(partial(_run, process, command, form))
    except Unverified:
        return None
    for is_notice, group in groupby(pieces, key=lambda piece: isinstance(piece, Notice)):
        write = process.write_error if is_notice else process.write
        await write("".join(group).encode(errors="replace"))
    return int(any(isinstance(piece, ErrorNotice) for piece in pieces))


def _run(process: Process, command: Command, form: Form) -> list[str]:
    """Return the pieces of the output. Raises Unverified."""
    client = exact_client(process, command)
    if not has_verified_arguments(form, command, client.registry):
        raise Unverified
    with closing(perform(client, command)) as output:
        pieces = _collect(output)
    if command.verb != "logs" and any(map(CONTROL_CHARACTER.search, pieces)):
        raise Unverified
    if form.output == "yaml" and any(map(YAML_OPERATOR.search, pieces)):
        raise Unverified
    return pieces


def exact_client(process: Process, command: Command) -> Client:
    """Return a client that stands in for the real kubectl. Raises Unverified."""
    try:
        client = Client.of(process.cluster, process.login)
        user = authenticate(client, command.credentials) if command.credentials else client.user
    except ApiError:
        raise Unverified from None
    if client.entry.queue_wait or is_in_locked_exam(process.cluster.name):
        raise Unverified
    return replace(client, user=user, is_exact=True)


def _collect(output: Output) -> list[str]:
    pieces: list[str] = []
    size = 0
    try:
        for piece in output:
            if not isinstance(piece, str):  # the command waits
                raise Unverified
            size += len(piece)
            if size > OUTPUT_MAX:
                raise Unverified
            pieces.append(piece)
    except TemplateFailed:  # kubectl adds a dump of its Go values
        raise Unverified from None
    except (Failed, ApiError) as error:
        pieces.append(ErrorNotice(f"{error_text(error)}\n"))
    return pieces
