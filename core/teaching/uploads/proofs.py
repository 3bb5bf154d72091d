"""Proves the exercises of an upload while its request waits, and shows the progress."""

from pathlib import Path

from django.contrib import messages
from django.http import HttpRequest

from core.lib.language import noted, tr
from core.simulator.jobs import positions
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.teaching.authoring.proving import KIND, prove_exercise
from core.teaching.authoring.unzipping import BadPack
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.scripts.proof import Proof, State
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.pages import is_connected

PROGRESS = noted("Proving {name}. Steps played so far: {number:d}")
TITLES_MAX = 5  # in one message


class UploadProofs:
    """The proofs of one upload. Call `report` after it is installed."""

    def __init__(self, request: HttpRequest) -> None:
        self._request = request
        self._remarks: list[str] = []

    def prove_lab(self, folder: Path, lab: Lab) -> None:
        """Prove a lab or a drill. Raises BadPack."""
        proof = self._prove(folder)
        if failed := proof.with_state(State.FAILED):
            raise BadPack(*(f"{folder.name}/{note.text}" for note in failed))
        if any(result.state is State.NOT_PROVEN for result in proof.results):
            self._remarks.append(_remark(lab, proof))

    def demo_problem(self, path: Path) -> str:
        """Return why a demo does not play, or an empty string. Raises BadPack if its job cannot run."""
        return next((note.text for note in self._prove(path).with_state(State.FAILED)), "")

    def report(self) -> None:
        """Tell the instructor what is not proven."""
        for remark in self._remarks:
            messages.warning(self._request, remark)

    def _prove(self, path: Path) -> Proof:
        def publish(count: int) -> None:
            positions.publish_stage(PROGRESS.format(name=path.name, number=count))

        client = JobClient(KIND, requester_for(visitor_of(self._request)), is_connected)
        try:
            publish(0)
            return prove_exercise(path, client, publish)
        except JobFailed as error:
            raise BadPack(str(error)) from None
        finally:
            positions.publish_stage("")


def _remark(lab: Lab, proof: Proof) -> str:
    unproven = [result for result in proof.results if result.state is State.NOT_PROVEN]
    reason = next((message for result in unproven for message in result.messages), "")
    places = sorted({result.step for result in unproven if result.step is not None})
    titles = [tr("“{title}”", title=lab.steps[place].title) for place in places[:TITLES_MAX]]
    steps = ", ".join([*titles, "…"] if len(places) > TITLES_MAX else titles)
    if steps:
        return tr(
            "{name} is installed, but no solution proves that these steps are solvable: {steps}",
            name=lab.name,
            steps=steps,
        )
    return tr("{name} is installed, but not proven. {reason}", name=lab.name, reason=lab.translations.say(reason))
