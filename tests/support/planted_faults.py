"""Makes a function of the product raise an exception for some objects, as a bug in it would."""

import sys
from collections.abc import Callable, Iterator
from typing import Any

import pytest

Plant = Callable[..., None]


def _name_in(value: Any) -> str:
    obj = value if isinstance(value, dict) else getattr(value, "pod", None) or getattr(value, "node", None)
    return obj.get("metadata", {}).get("name", "") if isinstance(obj, dict) else ""


def _replace_everywhere(old: Any, new: Any) -> None:
    for name, module in list(sys.modules.items()):
        if name.startswith("core."):
            for attribute in [each for each, value in vars(module).items() if value is old]:
                setattr(module, attribute, new)


@pytest.fixture
def plant(lenient_guard: None, monkeypatch: pytest.MonkeyPatch) -> Iterator[Plant]:
    """`plant(function)` or `plant(cls, "method")` raises if an argument is an object whose name starts with `prefix`."""
    planted = []

    def plant_fault(target: Any, method: str = "", prefix: str = "odd") -> None:
        function = getattr(target, method) if method else target

        def faulty(*args: Any, **kwargs: Any) -> Any:
            if any(name.startswith(prefix) for name in filter(None, map(_name_in, args))):
                raise RuntimeError("planted")
            return function(*args, **kwargs)

        if method:
            monkeypatch.setattr(target, method, faulty)
        else:
            planted.append((faulty, function))
            _replace_everywhere(function, faulty)

    yield plant_fault
    for faulty, function in planted:
        _replace_everywhere(faulty, function)


def errors(caplog: pytest.LogCaptureFixture) -> list[str]:
    """Return the lines that the simulator has logged as errors."""
    return [each.getMessage() for each in caplog.records if each.levelname == "ERROR"]
