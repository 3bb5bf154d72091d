"""Builds a kustomization with the server's kubectl, from a copy in which every path is a name in the sandbox."""

import json
import re
from functools import partial

from django.conf import settings

from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.loading import Kustomization, Source
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.sandbox import BaseSandbox, open_sandbox
from core.terminal.kubectl.manifest.documents import TEXT_MAX, size_error
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import compute

UNPRINTABLE = re.compile("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]")
"""Characters that are plain text in JSON, but line breaks or errors in YAML."""


async def build(process: Process, kustomization: Kustomization) -> str:
    """Return the manifests. Warnings and errors go to standard error. Raises Failed, Refused."""
    output = bytearray()

    async def collect(data: bytes) -> None:
        output.extend(data)
        if len(output) > TEXT_MAX:
            raise Refused(size_error(output.decode(errors="replace")))

    async with open_sandbox(process) as sandbox:
        directory = await compute(partial(stage, sandbox, kustomization))
        status = await sandbox.run([settings.KUBECTL, "kustomize", directory], collect, process.write_error)
    if status:
        raise Failed("", status)
    return output.decode(errors="replace")


def stage(sandbox: BaseSandbox, kustomization: Kustomization) -> str:
    """Write a kustomization into a new directory, and return its name. JSON leaves Kustomize no other way to read it."""
    directory = sandbox.new_name(kustomization.directory)
    (sandbox.home / directory).mkdir()

    def staged(value: Source | Kustomization) -> str:
        if isinstance(value, Kustomization):
            return f"../{stage(sandbox, value)}"
        name = sandbox.stage(value.path, value.content, directory)
        return f"{value.key}={name}" if value.key else name

    content = UNPRINTABLE.sub(escape, json.dumps(kustomization.fields, default=staged, ensure_ascii=False))
    (sandbox.home / directory / "kustomization.yaml").write_bytes(content.encode())
    return directory


def escape(character: re.Match[str]) -> str:
    """Return the escape sequence that JSON and YAML share."""
    return f"\\u{ord(character[0]):04x}"
