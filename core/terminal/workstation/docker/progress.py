"""The output of a build: BuildKit's plain progress for docker, and numbered steps for podman."""

from core.terminal.workstation.docker.client import Client

KEPT_MAX = 4096  # characters of a quiet step's output that an error shows


class Progress:
    """Prints one step at a time. A quiet build keeps the current step in `hidden`."""

    def __init__(self, client: Client, *, is_quiet: bool) -> None:
        self._client, self._is_quiet = client, is_quiet
        self._number, self._started = 0, client.now
        self._unfinished = b""
        self.hidden = ""

    async def begin(self, position: str, text: str) -> None:
        """Start a step. `position` is as in `builder 2/5`."""
        self._number += 1
        self._started, self.hidden = self._client.now, ""
        if self._client.is_podman:
            await self._write(f"STEP {position}: {text}" if position else text)
        else:
            await self.note(f"[{position}] {text}" if position else text)

    async def note(self, *lines: str) -> None:
        """Add lines to the step."""
        prefix = "" if self._client.is_podman else f"#{self._number} "
        await self._write(*(prefix + line for line in lines))

    async def output(self, data: bytes) -> None:
        """Add the output of a command. b"" ends it."""
        *lines, self._unfinished = (self._unfinished + data).split(b"\n")
        if self._unfinished and (not data or len(self._unfinished) > KEPT_MAX):
            lines.append(self._unfinished)
            self._unfinished = b""
        time = "" if self._client.is_podman else f"{self._client.now - self._started:.3f} "
        await self.note(*(time + line.decode(errors="replace") for line in lines))

    async def end(self, digest: str = "", *, is_cached: bool = False) -> None:
        """End the step."""
        if not self._client.is_podman:
            await self.note("CACHED\n" if is_cached else f"DONE {self._client.now - self._started:.1f}s\n")
        elif digest:
            await self.note(f"--> {'Using cache ' * is_cached}{digest[7:19]}")
        self.hidden = ""

    async def _write(self, *lines: str) -> None:
        if self._is_quiet:
            self.hidden = "\n".join([self.hidden, *lines])[-KEPT_MAX:]
        else:
            await (self._client.print if self._client.is_podman else self._client.warn)(*lines)
