"""Applies the filter to an exported demo. Its script can have values that never reached the cluster."""

import re
from collections.abc import Iterator
from html import escape
from typing import Any

import orjson

from core.analysis.readmodel.exports import LINE_BREAKING, ExportFilter
from core.analysis.readmodel.known_secrets import confidential_values
from core.lib.confidential import MASK, ConfidentialValues, Value, values_in_entry, values_in_text
from core.lib.confidential.texts import SECRET_COMMAND, expanded, is_about_secret
from core.models import Cluster, DemoRun
from core.teaching.demos.script import Script
from core.teaching.parsing.text import html

HTML_FIELDS = ("caption", "panel", "part")
WRITTEN = re.compile(r"(?:^file |>|\btee ) *([\w./-]+)")
TAG = re.compile(r"(<nav.*?</nav>|<[^>]*>)", re.DOTALL)
MARKDOWN = re.compile(r"[*_`<\[]")


def masked(scenes: dict[str, list[Any]], cluster: Cluster, script: Script) -> Any:
    """Return the scenes of each language with masks. Call it after the script has been played on the cluster."""
    records = DemoRun.objects.get(cluster=cluster).acts.values()
    commands = [each for record in records for each in record.get("said", ())]
    values = confidential_values(cluster.pk).with_values(values_in_script(script, commands))
    stored = {output.strip() for line, output in commands if line.startswith("let ")}
    words = [
        re.compile(rf"(?<![\w-]){re.escape(escape(text))}(?![\w-]|\.\w)") for text in stored if values.is_public(text)
    ]
    markups = _as_markdown(values)
    scenes = {code: [_without_variables(scene, words, markups) for scene in each] for code, each in scenes.items()}
    return ExportFilter(values, HTML_FIELDS).json(scenes)


def values_in_script(script: Script, commands: list[list[str]]) -> Iterator[Value]:
    """Yield the values in the commands, files and output of a script. `commands` has each line with its output."""
    actions = [action for scene in script.acts for action in scene.actions]
    assignments = "\n".join(action.typed for action in actions)
    texts = [f"{expanded(action.typed, assignments)}\n{action.given}" for action in actions]
    texts += ["\n".join(each) for each in commands]
    texts.append(orjson.dumps(script.beginning.objects).decode().replace('"', " "))
    for text in texts:
        yield from values_in_text(text)
    arguments = " ".join(part for line, _ in commands for part in SECRET_COMMAND.split(line)[1:])
    used = re.findall(r"\.?\w[\w./-]*", arguments)
    for action in actions:
        line, *rest = action.typed.splitlines()
        content = action.given or "\n".join(rest[:-1])  # of a here-document
        for path in set(WRITTEN.findall(line)).intersection(used):
            if not is_about_secret(content):
                yield from values_in_entry(path, content)


def _as_markdown(values: ConfidentialValues) -> list[str]:
    """Return the HTML of each value that a caption would split with tags, longest first."""
    texts = {value.text for value in values.values if MARKDOWN.search(value.text)}
    rendered = (html(text).strip().removeprefix("<p>").removesuffix("</p>") for text in texts)
    return sorted((each for each in rendered if "<" in each), key=len, reverse=True)


def _without_variables(scene: dict[str, Any], words: list[re.Pattern[str]], markups: list[str]) -> dict[str, Any]:
    """A caption can quote a value that `let` has stored. It can be short, and Markdown can have changed it."""
    caption = plain = LINE_BREAKING.sub(r"\1", scene["caption"])
    for markup in markups:
        caption = caption.replace(markup, MASK)
    parts = TAG.split(caption)
    for word in words:
        parts[::2] = [word.sub(MASK, text) for text in parts[::2]]
    shown = "".join(parts)
    return scene if shown == plain else scene | {"caption": shown}
