"""Records the values for a Secret that never reach the API server: in a client's dry run, or in a command that fails."""

import shlex
from collections.abc import Awaitable, Callable, Iterable
from functools import partial

from core.lib.confidential import Value, values_in_entry
from core.lib.confidential.attempts import attempted_in_text
from core.lib.confidential.texts import is_about_secret
from core.models.secret_attempts import record_attempt
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import WRITE_POOL, in_thread


class Attempt:
    """One run of kubectl. Until it has a resolved command, only its arguments are known."""

    def __init__(self, process: Process) -> None:
        self._process = process
        self._command: Command | None = None

    async def run(self, main: Callable[[Attempt], Awaitable[int]]) -> int:
        """Return the exit status of `main`, and record the values unless it succeeds."""
        try:
            status = await main(self)
        except Exception:
            await self._record()
            raise
        if status:
            await self._record()
        return status

    async def resolved(self, command: Command) -> None:
        """Note the command with its files. If it only prints an object, record its values before it does."""
        self._command = command
        if {"dry-run", "local"} & command.flags.keys():
            await self._record()

    async def _record(self) -> None:
        command = self._command
        words = command.words if command else self._process.args
        has_manifest = command is not None and is_about_secret(command.text or "")
        names_secret = any("secret" in word.lower() for word in words)
        if has_manifest or names_secret or is_about_secret(" ".join(words)):
            await in_thread(partial(_store, self._process.cluster.pk, words, command), WRITE_POOL)


async def record_manifests(process: Process, manifests: str) -> None:
    """Record the Secrets in manifests that a command is about to print."""
    if is_about_secret(manifests):
        await in_thread(lambda: record_attempt(process.cluster.pk, attempted_in_text(manifests)), WRITE_POOL)


def _store(cluster_id: int, words: Iterable[str], command: Command | None) -> None:
    values = attempted_in_text(" ".join(map(_quoted, words)))
    if command is not None:
        values |= attempted_in_text(command.text or "") | _entries(command)
    record_attempt(cluster_id, values)


def _entries(command: Command) -> set[Value]:
    if (command.verb, *command.names[:1]) != ("create", "secret"):
        return set()
    entries = [literal.partition("=")[::2] for literal in command.flags.get("from-literal", ())]
    entries += [(key, content.decode(errors="surrogateescape")) for key, content in command.data]
    return {value for key, text in entries for value in values_in_entry(key, text)}


def _quoted(word: str) -> str:
    """Quote an argument as a person would: only the value of a flag."""
    flag, equals, value = word.partition("=")
    return f"{flag}={shlex.quote(value)}" if equals and flag.startswith("-") else shlex.quote(word)
