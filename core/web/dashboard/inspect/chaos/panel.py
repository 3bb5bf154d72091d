"""The chaos panel: the running experiment and its next steps, the built-in ones, and the guess in a blind drill."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import marked, tr, translate_noted
from core.models import ChaosExperiment
from core.simulator.faults.experiments import parse, shipped, text_of
from core.simulator.faults.experiments.steps import steps_of
from core.web.dashboard.inspect.panel import Panel, Why, well, wrong
from core.web.dashboard.templatetags.formatting import span

EXAMPLE = "rolling-members"
BLIND = marked(
    "What is broken? One component has failed or is about to, but the diagram still shows it as "
    "running. Look for symptoms: check conditions and Events, and find out which work is no longer "
    "being done. Wrong guesses so far: {guesses}."
)


def chaos(view: ClusterView, subject: str) -> Panel:
    """There is one; its address needs no subject."""
    experiment = view.trials().experiment
    is_blind = experiment is not None and parse(experiment.text).is_blind
    return Panel(
        kick=tr("fault injection"),
        title=translate_noted(experiment.title) if experiment else tr("Chaos experiments"),
        tone="api",
        why=why(experiment),
        facts=experiment,
        rows={
            "steps": [] if experiment is None else steps(experiment, view.now),
            "parts": sorted(view.parts) if is_blind else [],
            "offers": [] if experiment else [(slug, plan, text_of(slug)) for slug, plan in shipped().items()],
            "example": text_of(EXAMPLE),
        },
    )


def why(experiment: ChaosExperiment | None) -> Why:
    """The sentence on top."""
    if experiment is None:
        return well(
            tr(
                "What is a chaos experiment? A script that defines which faults to inject, when, for how long and "
                "with what probability. It runs on the cluster clock, so it stops while the cluster is paused."
            )
        )
    plan = parse(experiment.text)
    if plan.is_blind:
        return wrong(tr(BLIND, guesses=experiment.guesses))
    return well(tr("What does this experiment do? {about}", about=translate_noted(plan.about)))


def steps(experiment: ChaosExperiment, now: float) -> list[tuple[str, str]]:
    """What it does next, and in how many seconds."""
    if not parse(experiment.text).shows_next_steps:
        return []
    return [(translate_noted(str(step)), span(step.at - now)) for step in steps_of(experiment.agenda)]
