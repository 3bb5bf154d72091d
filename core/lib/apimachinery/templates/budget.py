"""Limits the time and memory that a user's output template may take."""

STEPS_MAX = 500_000  # values that a template visits
TEXT_MAX = 8 << 20  # characters that it produces
DEPTH_MAX = 32  # of nested blocks, filters and parentheses


class TemplateError(ValueError):
    """A template is invalid, or does not fit the object."""


class Budget:
    """What one command's template may still use."""

    def __init__(self, steps: int | None = None) -> None:
        self.steps = STEPS_MAX if steps is None else steps
        self.characters = TEXT_MAX

    def spend(self, steps: int = 1) -> None:
        """Count visited values. Raises TemplateError at the limit."""
        self.steps -= steps
        if self.steps < 0:
            raise TemplateError(f"cluster-viz: a template can visit {STEPS_MAX} values")

    def count(self, text: str) -> str:
        """Count produced text and return it. Raises TemplateError at the limit."""
        self.characters -= len(text)
        if self.characters < 0:
            raise TemplateError(f"cluster-viz: a template can produce {TEXT_MAX} characters")
        return text


def check_depth(depth: int) -> None:
    """Raise TemplateError if a template is nested too deeply."""
    if depth > DEPTH_MAX:
        raise TemplateError(f"cluster-viz: a template can be nested {DEPTH_MAX} levels deep")
