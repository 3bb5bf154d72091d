"""Why the command of `kubectl run -i` failed. `--rm` has usually deleted the Pod and its log by now."""

import re
import shlex
from collections.abc import Iterator

from core.analysis.why.answer import Answer, Clause, holds
from core.analysis.why.calls.stops.stopped_call import StoppedCall
from core.analysis.why.containers import command_text
from core.analysis.why.shared_sentences import LAST_LOG_LINE
from core.kubernetes.runtime.tasks import SHELLS
from core.lib.kube.stops import Stop
from core.lib.language import marked, tr

NOT_FOUND = re.compile(r"not found|no such file", re.IGNORECASE)
NO_SCRIPT = re.compile(r"can(?:'t|not) (?:open|execute)|no such file", re.IGNORECASE)
NOT_FOUND_STATUS = 127
AS_SCRIPT = marked("{shell} reads its first argument as a script file. To run a command, type: -- {command}")
ONE_WORD = marked("The quotes make the whole command the name of one program. Leave them out, or type: -- {command}")
NO_PROGRAM = marked("The image {image} has no such program. Correct its name, or choose an image that has it.")


def explain(stopped: StoppedCall) -> Answer:
    """Quote the command and its last output, and suggest what to type instead."""
    container = stopped.caller["spec"]["containers"][0]
    words = [*(container.get("command") or ()), *(container.get("args") or ())]
    if stopped.call.stop == Stop.POD_NOT_STARTED:
        return stopped.explained()
    return stopped.explained(*_evidence(stopped, words), advice=_advice(stopped, words, container["image"]))


def _evidence(stopped: StoppedCall, words: list[str]) -> Iterator[Clause]:
    subject = stopped.fact().evidence.subject
    if words:
        yield holds(
            tr("Container {name} ran “{command}”", name=stopped.call.target, command=command_text(words)), subject
        )
    if stopped.call.stop == Stop.COMMAND_EXITED and stopped.detail:
        yield holds(tr(LAST_LOG_LINE, line=stopped.detail), subject, message=stopped.detail)


def _advice(stopped: StoppedCall, words: list[str], image: str) -> str:
    call, (program, script, *_) = stopped.call, [*words, "", ""]
    is_shell = program.rpartition("/")[2] in SHELLS
    if is_shell and script and not script.startswith("-") and NO_SCRIPT.search(call.stop_detail) and "." not in script:
        command = shlex.join([program, "-c", " ".join(words[1:])])
        return tr(AS_SCRIPT, shell=program, command=command)
    is_missing = call.stop == Stop.COMMAND_NOT_STARTED or call.status == NOT_FOUND_STATUS
    if not (is_missing and NOT_FOUND.search(call.stop_detail)):
        return ""
    if " " in program:
        return tr(ONE_WORD, command=shlex.join(["sh", "-c", program]))
    return tr(NO_PROGRAM, image=image)
