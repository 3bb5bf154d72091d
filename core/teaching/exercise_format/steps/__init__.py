"""The kinds of step, one in each file. To add a kind, write a `Step` subclass and add it to `KINDS`.

Start with: `predict.py`.
"""

from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps.act import ActStep, Make
from core.teaching.exercise_format.steps.broken import Broken
from core.teaching.exercise_format.steps.build import Build
from core.teaching.exercise_format.steps.diagnose import Diagnose
from core.teaching.exercise_format.steps.explain import Explain
from core.teaching.exercise_format.steps.observe import Observe
from core.teaching.exercise_format.steps.order import Arrange
from core.teaching.exercise_format.steps.predict import Predict
from core.teaching.exercise_format.steps.write import Write

__all__ = ["EXPRESSION_STEPS", "KINDS", "ActStep", "Broken", "Diagnose", "Observe", "Predict", "Step", "Write"]

LAB_STEPS: tuple[type[Step], ...] = (Explain, Predict, ActStep, Make, Observe, Arrange, Diagnose, Build, Write)
EXPRESSION_STEPS: tuple[type[Step], ...] = (Explain, Predict, ActStep, Make, Observe, Arrange, Build, Write)
"""The kinds that read the cluster only through `CelContext.ask`. Any other kind is judged on every request."""
KINDS: dict[str, type[Step]] = {kind.kind: kind for kind in LAB_STEPS}
"""By name. `loading.format.formats` adds the steps of the other kinds of exercise."""
