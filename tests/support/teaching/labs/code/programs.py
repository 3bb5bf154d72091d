"""Running a program in a test."""

from core.teaching.exercise_format.code.budget import Budget
from core.teaching.exercise_format.code.interpreter import Interpreter, read

STEPS = 20_000


def printed(text: str, steps: int = STEPS) -> list[str]:
    """What it prints. Raises Stopped."""
    lines: list[str] = []
    Interpreter(read(text), Budget(steps), lambda said, line: lines.append(said))
    return lines
