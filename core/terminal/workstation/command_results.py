"""Observes how the commands of one terminal end, for the log that recordings read (`user_log.py`)."""

import re
import secrets
from collections.abc import Callable
from typing import Any

KUBECTL_ERROR = re.compile(r'^(?:Error from server|error: |The \w+ ".*" is invalid)', re.MULTILINE)
MISTAKE = re.compile(
    r'^(?:Error from server(?! \(Forbidden\))|[Ee]rror: (?!.*forbidden)|The \w+ ".*" is invalid|[Uu]sage:)'
    r"|: (?:command not found|not found|No such file or directory|syntax error|(?:invalid|unrecognized) option)",
    re.MULTILINE,
)
"""Output that a typo causes. A refusal by the cluster is none, because an exercise can show it on purpose."""


class CommandResults:
    """`report` gets the ID of a shell, and the new values of the command that it is running."""

    def __init__(self, report: Callable[[str, dict[str, Any]], None] = lambda shell, values: None) -> None:
        self._report = report
        self._id = secrets.token_hex(8)
        self._running: set[str] = set()  # the shells that have read a command since their last prompt
        self._has_error = self._has_input = self._is_mistake = False

    def start(self, *, is_on_node: bool) -> str:
        """Note that a shell has read a command, and return the ID of that shell."""
        self._running.add(shell := self._shell(is_on_node))
        self._has_error = self._has_input = self._is_mistake = False
        return shell

    def see_output(self, text: str) -> None:
        """Look for errors, which a pipe or a list of commands can hide from the exit status."""
        self._has_error |= bool(KUBECTL_ERROR.search(text))
        self._is_mistake |= bool(MISTAKE.search(text))

    def see_input(self) -> None:
        """Note that the user has typed into the local command."""
        if not self._has_input and self._shell(False) in self._running:
            self._has_input = True
            self._report(self._shell(False), {"has_input": True})

    def see_container_line(self, text: str) -> None:
        """Note a command for a shell in a container."""
        if self._shell(False) in self._running:
            self._report(self._shell(False), {"container_line": text})

    def end(self, status: int, *, is_on_node: bool) -> None:
        """Note that a shell is back at its prompt."""
        if (shell := self._shell(is_on_node)) in self._running:
            self._running.remove(shell)
            self._report(shell, {"status": status, "has_error": self._has_error, "is_mistake": self._is_mistake})

    def _shell(self, is_on_node: bool) -> str:
        return f"{self._id}/node" if is_on_node else self._id
