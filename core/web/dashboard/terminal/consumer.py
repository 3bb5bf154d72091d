"""A WebSocket that runs one command at a time in a workstation shell, for clients that are not terminals.

The client sends `run` with a `line` and a `draft`, which is the command's standard input, `stop`, or `complete` with a
`line`. It receives `hello`, `out`, `open`, `done` and `words`.
"""

from typing import Any

from core.lib.language import marked, tr
from core.terminal.kubectl.client import user_of
from core.terminal.workstation.events import Event, Exited, Mode, ModeChanged, OpenEditor, OpenPanel, Output, Page
from core.terminal.workstation.terminal import Terminal
from core.web.dashboard.terminal.base import ShellConsumer

OUTPUT_MAX = 2 << 20  # characters of one command
TOO_MUCH = marked("\n[stopped: output limit exceeded]\n")


class TerminalConsumer(ShellConsumer):
    """`/ws/clusters/NAME/terminal/`"""

    is_running = False
    draft = ""
    output_left = 0

    async def greet(self, terminal: Terminal) -> None:
        """Wait for the shell's first prompt, and send the user's name."""
        terminal.edit_in_panels()
        async for event in terminal.events():
            if isinstance(event, ModeChanged) and event.mode != Mode.BUSY:
                break
        await self.send_json(t="hello", user=user_of(terminal.workstation.login).name)

    async def handle_message(self, terminal: Terminal, message: dict[str, Any]) -> None:
        """Act on a message from the client."""
        match message:
            case {"t": "run", "line": str(line), "draft": str(draft)} if line.strip() and not self.is_running:
                self.is_running, self.draft, self.output_left = True, draft, OUTPUT_MAX
                await terminal.enter(line)
            case {"t": "stop"} if self.is_running:
                await terminal.interrupt()
            case {"t": "complete", "line": str(line)}:
                start, words = await terminal.complete(line)
                await self.send_json(t="words", line=line, start=start, words=words)

    async def handle_event(self, terminal: Terminal, event: Event) -> None:
        """Pass output on. A command that waits for input gets the draft and then the end of file."""
        match event:
            case Output(text) if self.output_left > 0:
                await self.send_json(t="out", text=text[: self.output_left])
                self.output_left -= len(text)
                if self.output_left <= 0:
                    await self.send_json(t="out", text=tr(TOO_MUCH))
                    await terminal.interrupt()
            case ModeChanged(Mode.COMMAND) | Exited() if self.is_running:
                await terminal.workstation.wait_for_cleanup()
                self.is_running = False
                await self.send_json(t="done")
            case ModeChanged(Mode.INPUT) if self.draft:
                draft, self.draft = self.draft, ""
                await terminal.enter(draft)
            case ModeChanged(Mode.INPUT | Mode.CONTINUATION):
                await terminal.end_input()
            case ModeChanged(Mode.RAW):
                await terminal.press("\x04")
            case Page(text=text, is_complete=is_complete):
                await self.handle_event(terminal, Output(text))
                if is_complete:
                    terminal.close_editor()
            case OpenPanel(subject):
                await self.send_json(t="open", subject=subject)
            case OpenEditor():
                terminal.close_editor()
