"""Writes YAML that every parser reads in the same way, and in which no string looks like a drill's variable. Pure."""

import re
from typing import Any

import yaml

PLAIN = re.compile(r"(?![yYnN]$)[A-Za-z/][\w./ -]*")
SECOND_BRACE = re.compile(r"(?<=\{)\{")


class _Dumper(yaml.CSafeDumper):
    """Writes every string on one line, and in double quotes unless all YAML parsers read it as a string anyway."""

    def ignore_aliases(self, data: Any) -> bool:
        return True

    def represent_text(self, text: str) -> yaml.ScalarNode:
        return self.represent_scalar("tag:yaml.org,2002:str", text, style=None if PLAIN.fullmatch(text) else '"')


_Dumper.add_representer(str, _Dumper.represent_text)


def as_yaml(value: Any) -> str:
    """Return YAML in which no string looks like a drill's variable."""
    text = yaml.dump(value, Dumper=_Dumper, sort_keys=False, allow_unicode=True, width=1 << 30)
    return SECOND_BRACE.sub(r"\\x7b", text)
