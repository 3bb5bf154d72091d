"""Finds the ConfigMaps in a command or a manifest's text, whose settings are not confidential even beside a Secret."""

import re
from collections.abc import Iterator

GAP = r"(?: |\\\n)++"
FLAG = rf"-[^\s;|&]++{GAP}(?:[^\s;|&-][^\s;|&]*+{GAP})?"
SECRET_TYPE = rf"secret{GAP}(?:generic|tls|docker-registry)\b"  # after `-n cm`
COMMAND = re.compile(
    rf"\bcreate{GAP}(?:{FLAG}){{0,10}}?(?:configmap|cm){GAP}(?!(?:{FLAG}){{0,10}}?{SECRET_TYPE})(?:\\\n|[^;|&\n])*"
)
GENERATOR = re.compile(r"^configMapGenerator:.*\n(?:(?!.*secretGenerator)[ #-].*\n?|\n)*", re.MULTILINE)
KIND = r"""["']?\bkind["']?: *["']?ConfigMap\b["']?"""
BLOCK_ITEM = re.compile(r"^( *)- .*\n?(?:\1  .*\n?|\n)*", re.MULTILINE)
FLOW_TOKEN = re.compile(rf'(?P<kind>{KIND})|"(?:\\.|[^"\\\n])*+"|[{{}}]')


def without_commands(text: str) -> str:
    """Return a text without the commands and the generators that create a ConfigMap."""
    return GENERATOR.sub("", COMMAND.sub("", text))


def list_items(text: str) -> list[str]:
    """Return the text of each ConfigMap in a List, in YAML or JSON."""
    if "items" not in text or "ConfigMap" not in text:
        return []
    return [item for item in (*_block_items(text), *_flow_items(text)) if "metadata" in item]


def _block_items(text: str) -> Iterator[str]:
    for item in BLOCK_ITEM.finditer(text):
        if re.search(rf"(?m)^{item[1]}[- ] {KIND}", item[0]):
            yield item[0]


def _flow_items(text: str) -> Iterator[str]:
    starts: list[int] = []
    config_map_start = None
    for token in FLOW_TOKEN.finditer(text):
        if token[0] == "{":
            starts.append(token.start())
        elif token["kind"] and starts and config_map_start is None:
            config_map_start = starts[-1]
        elif token[0] == "}" and starts and starts.pop() == config_map_start:
            yield text[config_map_start : token.end()]
            config_map_start = None
