"""The errors of compiling and evaluating an expression. Their messages are those of cel-go and Kubernetes."""

from collections.abc import Sequence

from core.lib.apimachinery.steps import EXCEEDED

NO_OVERLOAD = "no such overload"
OUT_OF_BUDGET = "validation failed due to running out of cost budget, no further validation rules will be run"
ISSUES_MAX = 20
SNIPPET_MAX = 16_384

Issue = tuple[int, str]
"""An offset in the source, or -1, and what is wrong there."""


class CompileError(Exception):
    """The expression has a syntax or type error. The message points at each one in the source."""

    def __init__(self, source: str, issues: Sequence[Issue]) -> None:
        ordered = sorted(issues[:ISSUES_MAX], key=lambda issue: issue[0])
        self.issues = ordered
        super().__init__("\n".join(_describe(source, at, message) for at, message in ordered))


class EvaluationError(Exception):
    """The expression has no value for these variables."""


class CostLimitExceeded(EvaluationError):
    """One evaluation cost too much. Unlike with other errors, `||` and `&&` cannot ignore this."""

    def __init__(self, message: str = EXCEEDED) -> None:
        super().__init__(message)


class BudgetExceeded(CostLimitExceeded):
    """The evaluations that share a budget cost too much."""

    def __init__(self) -> None:
        super().__init__(OUT_OF_BUDGET)


def _describe(source: str, at: int, message: str) -> str:
    if at < 0:
        return f"ERROR: <input>:-1:0: {message}"
    start = source.rfind("\n", 0, at) + 1
    line = source[start:].partition("\n")[0].replace("\t", " ")
    number = source.count("\n", 0, at) + 1
    heading = f"ERROR: <input>:{number}:{at - start + 1}: {message}"
    if not source or len(line) > SNIPPET_MAX:
        return heading
    dots = "".join("." if character.isascii() else "．" for character in line[: at - start])
    return f"{heading}\n | {line}\n | {dots}{'^' if line[at - start : at - start + 1].isascii() else '＾'}"
