"""A player that stops inside a lab's solution, and then types as a learner does, with a command history."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import replace
from pathlib import Path
from unittest.mock import patch

from core.lib.language import translate_noted
from core.linux.kernel.encoding import from_text
from core.linux.kernel.inodes import FILE, Inode
from core.teaching.authoring.solution_file import read_solution
from core.teaching.authoring.solutions.player import Player, create_cluster
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.model.lab import find_step
from core.teaching.labs import step_state
from core.teaching.scripts.scenario import parse
from core.teaching.scripts.virtual_cluster import ScriptFailed
from core.terminal.workstation import history
from core.terminal.workstation.image import UID
from core.terminal.workstation.shell_result import ShellResult
from tests.support.teaching.labs.catalog import CATALOGUE

NO_TERMINAL = "Unable to use a TTY - input is not a terminal or the right kind of file\n"
MARKS = {"passed": "[x]", "open": "[ ]", "wrong": "[!]"}


class DetourPlayer(Player):
    """`transcript` has the commands that `type` has run, with their output."""

    transcript = ""
    _is_typing = False

    def type(self, script: str) -> None:
        self.cluster.run(1)  # so that the solution's last files are older than the step
        self.session.run.moved = self.cluster.now()  # the workstation's files have virtual times here
        self.session.run.save(update_fields=["moved"])
        self._is_typing = True
        for exchange in (each for each in parse(script) if each.command):
            lines = [f"$ {exchange.command}", *exchange.given, self.execute(exchange).output.rstrip()]
            self.transcript += "".join(f"{line}\n" for line in lines if line)

    def run_line(self, line, stdin):
        if self._is_typing:
            home, now = self.workstation().home, self.cluster.now()
            before = home.files().get(history.HISTORY, Inode(FILE)).data
            after = history.extended(before, from_text(line), now, is_continuation=False)
            home.add({history.HISTORY: Inode(FILE, after, history.MODE, UID, UID, now)})
        shell, is_interactive = self.workstation(), self._is_typing and " -it " in line and bool(stdin)
        if not is_interactive:
            return super().run_line(line, stdin)
        open_stream = shell.open_stream
        with patch.object(shell, "open_stream", lambda target: open_stream(replace(target, tty=True))):
            output, status = super().run_line(line, f"{stdin.rstrip()}\nexit\n")
        return ShellResult(output.removeprefix(NO_TERMINAL), status)

    def footer(self) -> str:
        """Return the step's status, and its goals with all that the page adds. A step with command goals is checked."""
        state = step_state.judge(self.session)
        lines = [state.verdict.standing]
        for finding in state.verdict.findings:
            lines.append(f"  {MARKS[finding.standing]} {finding.say}")
            lines += [f"        -> {translate_noted(text)}" for text in (finding.output, finding.reason) if text]
            lines += [f"        -> {finding.deviation}"] if finding.deviation else []
        lines += [f"  {each.service}: {each.percent}% of {each.rate} requests/s succeed" for each in state.measurements]
        return "\n".join(lines)


@contextmanager
def player_at(lab_name: str, step_name: str) -> Iterator[DetourPlayer]:
    """Provide a player that has just opened a step. Raises ScriptFailed."""
    folder = CATALOGUE / lab_name if (CATALOGUE / lab_name).is_dir() else Path(lab_name)
    lab = read_lab(folder)
    step = lab.steps[int(step_name) - 1] if step_name.isdecimal() else find_step(lab.steps, step_name)
    if step is None:
        raise ScriptFailed(f"the steps are: {', '.join(each.id for each in lab.steps)}")
    with create_cluster(lab) as cluster, closing(DetourPlayer(lab, cluster)) as player:
        for exchange in read_solution(folder).commands:
            if player.session.step is step:
                break
            player.execute(exchange)
        if player.session.step is not step:
            raise ScriptFailed(f"the solution stops at the step {player.session.step.id}")
        yield player
