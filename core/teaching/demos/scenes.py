"""Runs the lines of a demo's scenes, and stores the result of each. The caller has claimed the run."""

from dataclasses import asdict
from math import inf, nextafter
from typing import Any

import orjson

from core.lib.language import noted
from core.models import DemoRun
from core.models.labs import COMPLETED
from core.simulator.engine.clock import wall_time
from core.teaching.demos import detours
from core.teaching.demos.commands import DEMO_WORDS
from core.teaching.demos.run_state import RunState
from core.teaching.demos.script import Script, waits_for_clock
from core.teaching.demos.shell_state import restore_shell, save_shell
from core.teaching.demos.touched import touched_by_fault, touched_by_line
from core.teaching.expressions.cel_context import Mark, mark
from core.teaching.scripts.actions import (
    ActionContext,
    ActionFailed,
    ActionPending,
    ScriptAction,
    filled,
    unexpected,
)
from core.teaching.scripts.cluster_driver import ClusterDriver
from core.teaching.scripts.scenario import Exchange
from core.terminal.workstation.shell_result import ShellResult
from core.terminal.workstation.task_files import decode_files, encode_files

POLL = 0.4  # wall seconds between two polls of a demo's page
POLLS_AHEAD = 2  # for which the clock can run after a condition was last checked
STORED_MAX = 20_000  # characters of a command's output
RECORDS_MAX = 16 << 20  # bytes of all scenes

NOT_STORABLE = noted("`let` cannot store this value; convert it with string()")


class Interrupted(Exception):
    """The presenter has asked for something else, or another process has claimed the run."""


class ScenePlayer(RunState):
    """`driver` applies the actions. In a check, wrong output stops a scene; before an audience, it is a warning."""

    is_check = False

    def __init__(self, row: DemoRun, script: Script, driver: ClusterDriver) -> None:
        super().__init__(row, script)
        self.driver = driver

    def _begin_next(self, record: dict[str, Any]) -> None:
        was_held, number = self.record().get("held"), self.row.act + 1
        records = {**self.row.acts, str(number): {"seen": self._seen(), **record}}
        if number == len(self.script.acts) - 1:
            records[COMPLETED] = {}
        will_hold = self.holds(number)
        self.driver.stop_at(self.driver.now() if will_hold else None)  # so that only its lines take time
        if self.script.acts[number].needs_clock and (was_held or self.holds(self.row.act)):
            self._resume(number)
        self._move(act=number, line=0, waits=None, problem="", acts=records, is_off_script=False)

    def _advance(self) -> None:
        """Run the scene's actions until one has to wait."""
        while self.is_playing and self._next():
            self.row.refresh_from_db(fields=["is_off_script"])
        if self.is_about_to_hold:
            self._hold()
        self._set_stop()

    def _set_stop(self) -> None:
        """In a scene that pauses, keep the clock from passing the end of the current wait before the next poll."""
        action = self.action
        if action is None or not (self.is_playing and self.holds(self.row.act)):
            self.driver.stop_at(None)
        elif action.word == "run":
            is_last = not any(map(waits_for_clock, self.act.actions[self.row.line + 1 :]))
            end = _time_after(self.row.waits or self.driver.now(), float(action.argument.removesuffix("s")))
            self.driver.stop_at(end, pauses=is_last)
        else:
            self.driver.stop_at(self.driver.now() + POLLS_AHEAD * POLL * self.driver.current_speed())

    def _hold(self) -> None:
        self.driver.pace(0)
        self._note(held=self.driver.now(), seen=self._seen())

    def _seen(self) -> list[int]:
        """Return the position after which a change starts a detour."""
        seen = None if self.can_return or self._may_still_write() else self.record().get("seen")
        return seen or detours.position(self.driver.cluster)

    def _may_still_write(self) -> bool:
        """A drain and the programs of a node write as the administrator, whenever the clock runs."""
        return self._may_drain() or self._may_write_from_node()

    def _may_drain(self) -> bool:
        return not self.is_held and any(scene.arguments("drain") for scene in self.script.acts[: self.row.act + 1])

    def _may_write_from_node(self) -> bool:
        return not self.is_held and any("ssh " in line for line, _, _ in self.commands)

    def _resume(self, scene: int) -> None:
        """Give the clock the speed that it has at the start of `scene`."""
        self.driver.pace(self.script.speed_before(scene))

    def _next(self) -> bool:
        """Try the next action, and return whether it has finished. A failed action remains the current one."""
        action, now = self.action, self.driver.now()
        assert action is not None, "the scene is playing"
        since = mark(self.driver.look()) if action.turns else self._since()
        context = ActionContext(self.driver, since, dict(self.row.known), now - (self.row.waits or now))
        context.variables = self.row.variables()
        context.commands = "\n".join(line for line, _, _ in self.commands)
        line, record = filled(action.typed, context.known), dict(self.record())
        try:
            if action.turns:
                self.driver.stop_at(None)  # a command can wait for the cluster
                line = context.substitute(action.typed)
                self._note(running=[[line, ""]])
            result = self._attempt(action, context, record)
            _check_storable(context.known)
            output, problem = result.output, self._judge(action, result, context, record)
        except ActionPending:
            self._move(waits=self.row.waits or now)
            return False
        except (ActionFailed, ValueError) as error:
            output = problem = str(error)
        record["said"] = [*self.outputs, [line, output.rstrip("\n")[:STORED_MAX].replace("\0", "")]]
        if problem:
            record["failure"] = {"line": self.row.line, "problem": problem}
        if action.turns:
            record["seen"] = detours.position(self.driver.cluster)
        progress = {} if problem else {"line": self.row.line + 1, "waits": None, "known": context.known}
        self._move(**progress, problem=problem, since=asdict(since), acts={**self.row.acts, str(self.row.act): record})
        return not problem

    def _attempt(self, action: ScriptAction, context: ActionContext, record: dict[str, Any]) -> ShellResult:
        """Add the workstation to `record` if the action changes it, and the subjects that it touches."""
        if action.word in ("$", "file") and len(orjson.dumps(self.row.acts)) > RECORDS_MAX:
            raise ActionFailed(f"the scenes of a demo can keep at most {RECORDS_MAX >> 20} MiB of files and output")
        touched = record["touched"] = list(record.get("touched", ()))
        if action.word in ("by-hand", "follow-advice"):
            result = action.attempt(context)
            touched += touched_by_line(self.driver.look(), context.since, "", ())
            return result
        if action.word not in ("$", "file"):
            touched += touched_by_fault(context.expand(action.argument)) if action.turns else []
            return action.attempt(context)
        self.driver.reset_workstation(decode_files(self.row.files()))
        try:
            restore_shell(context, self.row.latest("shell"))
            earlier = len(context.workstation().kubectl_commands)
            result = action.attempt(context)
            files = encode_files(self.driver.home_files())
            if action.turns:
                commands, line = context.workstation().kubectl_commands[earlier:], filled(action.typed, context.known)
                touched += touched_by_line(self.driver.look(), context.since, line, commands)
            state = {"files": files, "shell": save_shell(context)}
        finally:
            self.driver.reset_workstation({})
        record.update({name: value for name, value in state.items() if value != self.row.latest(name)})
        return result

    def _judge(self, action: ScriptAction, result: ShellResult, context: ActionContext, record: dict[str, Any]) -> str:
        """Return why the scene has to stop, or else add any warning to `record`."""
        exchange = Exchange(action.line, action.typed, [], action.expected_output.splitlines())
        message = unexpected(exchange, result, context.known, DEMO_WORDS)
        if self.is_check or result.status:
            return message
        if message and action.turns:
            record["warnings"] = [*record.get("warnings", ()), [action.line, message]]
        return ""

    def _since(self) -> Mark:
        """Return the position of the script's last change, or the current position if it has made none."""
        if not self.row.since:
            self._move(since=asdict(mark(self.driver.look())))
        return Mark(**self.row.since)

    def _note(self, **values: Any) -> None:
        self._move(acts={**self.row.acts, str(self.row.act): self.record() | values})

    def _move(self, **changes: Any) -> None:
        """Update the row, and renew the claim. Raises Interrupted if another process has written it."""
        now = wall_time()
        changes["claimed"] = now if now != self.row.claimed else now + 0.001
        if not DemoRun.objects.filter(pk=self.row.pk, claimed=self.row.claimed).update(**changes):
            raise Interrupted
        for name, value in changes.items():
            setattr(self.row, name, value)


def _time_after(start: float, seconds: float) -> float:
    """Add seconds to a time, and round up, so that a wait is over at the result."""
    end = start + seconds
    return end if end - start >= seconds else nextafter(end, inf)


def _check_storable(known: dict[str, Any]) -> None:
    try:
        orjson.dumps(known)
    except TypeError:
        raise ActionFailed(NOT_STORABLE) from None
