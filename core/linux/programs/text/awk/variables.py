"""The variables of a running awk program, including the current record and its fields."""

import re
from typing import Any

from core.linux.kernel.calls import System
from core.linux.programs.patterns import EXTENDED, Pattern, compile_pattern
from core.linux.programs.text.awk.syntax import AwkError
from core.linux.programs.text.awk.values import Input, Value, from_json, to_integer, to_json, to_string
from core.linux.programs.text.inputs import check_size

DEFAULTS = {"FS": " ", "OFS": " ", "ORS": "\n", "RS": "\n", "NR": 0.0, "FNR": 0.0, "SUBSEP": "\x1c", "FILENAME": ""}
NOT_SIMULATED = ("ARGV", "ARGC", "OFMT", "CONVFMT")
FIELDS_MAX = 32_767
WORD = re.compile(r"[^ \t\n]+")


class Variables:
    """Loaded from, and saved to, the JSON `state` that lasts from one batch of lines to the next."""

    def __init__(self, system: System, state: dict[str, Any]) -> None:
        self.system = system
        self.state = state
        self.globals: dict[str, Value] = DEFAULTS | from_json(state.get("variables", {}))
        self.locals: dict[str, Value] = {}
        self.record: str = state.get("record", "")
        self.fields: list[Value] | None = None

    def save(self) -> None:
        """Write the variables back to the state."""
        self.state.update(variables=to_json(self.globals), record=self.record)

    def pattern(self, text: str) -> Pattern:
        """Compile a regular expression."""
        return compile_pattern(self.system, text, EXTENDED)

    def get(self, name: str) -> Value:
        """Return a variable."""
        if name == "NF":
            return float(len(self._fields()))
        return self._scope(name).get(name)

    def set(self, name: str, value: Value) -> None:
        """Assign to a variable."""
        if name == "NF":
            count = self._checked(to_integer(value))
            self._rebuild((self._fields() + [""] * count)[:count])
        elif name == "RS" and value != "\n":
            self.system.not_simulated("the variable RS of awk")
        else:
            if name == "FS":
                self._fields()  # the current record keeps its separator
            self._scope(name)[name] = value

    def array(self, name: str) -> dict[str, Value]:
        """Return an array, which is created by its first use."""
        scope = self._scope(name)
        if scope.get(name) is None:
            scope[name] = {key: Input(text) for key, text in self.system.env.items()} if name == "ENVIRON" else {}
        found = scope[name]
        if not isinstance(found, dict):
            raise AwkError("attempt to use a scalar as an array")
        return found

    def field(self, number: int) -> Value:
        """Return `$number`."""
        if number < 0:
            raise AwkError("Access to negative field")
        return Input(self.record) if number == 0 else next(iter(self._fields()[number - 1 : number]), "")

    def set_field(self, number: int, value: Value) -> None:
        """Assign to `$number`."""
        if self._checked(number) == 0:
            self.record, self.fields = to_string(value), None
            return
        fields = self._fields()
        fields += [""] * (number - len(fields))
        fields[number - 1] = value
        self._rebuild(fields)

    def split(self, text: str, separator: str, *, is_regex: bool = False) -> list[Value]:
        """Split a text into fields."""
        self.system.work(len(text) // 256)
        if not text:
            return []
        if separator == " " and not is_regex:
            return list(map(Input, WORD.findall(text)))
        if len(separator) <= 1 and not is_regex:
            return list(map(Input, text.split(separator) if separator else text))
        edges = [
            0,
            *(at for found in self.pattern(separator).matches(text) if found[0] for at in found.span()),
            len(text),
        ]
        return [Input(text[start:end]) for start, end in zip(edges[::2], edges[1::2], strict=True)]

    def _scope(self, name: str) -> dict[str, Value]:
        if name in NOT_SIMULATED:
            self.system.not_simulated(f"the variable {name} of awk")
        return self.locals if name in self.locals else self.globals

    def _fields(self) -> list[Value]:
        if self.fields is None:
            self.fields = self.split(self.record, to_string(self.globals["FS"]))
        return self.fields

    def _rebuild(self, fields: list[Value]) -> None:
        texts, separator = [to_string(each) for each in fields], to_string(self.globals["OFS"])
        check_size(self.system, sum(map(len, texts)) + len(separator) * len(texts))
        self.system.work(len(texts) // 32)
        self.record, self.fields = separator.join(texts), fields

    def _checked(self, number: int) -> int:
        if not 0 <= number <= FIELDS_MAX:
            raise AwkError("field index is out of range")
        return number
