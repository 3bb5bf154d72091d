"""Checks the CEL expressions of admission policies and webhooks. This compiles them, so it runs outside the lock."""

from collections.abc import Callable, Iterator, Sequence

from core.lib.apimachinery import cel, formats
from core.lib.apimachinery.admissioncel import Environment
from core.lib.apimachinery.causes import Cause, duplicate, invalid_value, required, too_many
from core.lib.apimachinery.validation.common import checked
from core.lib.kube.objects import Obj

CONDITIONS_MAX = 64
NOT_COMPILED = "compilation failed: {error}"


def expression(field: str, source: str, compiler: Callable[[str], cel.Program], *wanted: cel.Type) -> Iterator[Cause]:
    """The expression compiles, and has one of the wanted types."""
    try:
        found = compiler(source).result_type
    except cel.CompileError as error:
        yield invalid_value(field, source, NOT_COMPILED.format(error=error))
        return
    if found not in wanted:
        names = " ".join(str(one) if one.parameters else one.name for one in wanted)
        expected = names if len(wanted) == 1 else f"one of [{names}]"
        yield invalid_value(field, source, f"must evaluate to {expected} but got {found}")


def match_conditions(conditions: Sequence[Obj], field: str, *, has_params: bool = False) -> Iterator[Cause]:
    """Each has a unique name and a Boolean expression."""
    if len(conditions) > CONDITIONS_MAX:
        yield too_many(field, len(conditions), CONDITIONS_MAX)
    environment, names = Environment(has_params=has_params), set()
    for index, condition in enumerate(conditions):
        path, name, source = f"{field}[{index}]", condition.get("name", ""), condition.get("expression", "").strip()
        if source:
            yield from expression(f"{path}.expression", source, environment.compile_condition, cel.BOOL)
        else:
            yield required(f"{path}.expression")
        if not name:
            yield required(f"{path}.name")
            continue
        yield from checked(f"{path}.name", name, formats.qualified_name)
        if name in names:
            yield duplicate(f"{path}.name", name)
        names.add(name)
