"""`make messages`: gather what code, templates and scripts say, bring each catalogue up to date, and compile it.

A translator edits `cluster_viz/locale/CODE/LC_MESSAGES/django.po`. From it come `django.mo` for Python and the templates and
`static/locale/CODE.js` for the scripts. Django's `makemessages` would need GNU gettext on the machine.
"""

import ast
import json
import os
import re
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import polib
import yaml
from django.utils.translation.template import templatize

from core.lib.glossary.terms import CONTEXT, parse_terms
from core.lib.language import ENGLISH, LANGUAGES
from core.lib.language.notes import NOTED
from core.lib.language.speech import compiled

ROOT = Path(__file__).parents[2]
OTHERS = [code for code in LANGUAGES if code != ENGLISH]
CALLS = {
    # a function that takes a message → what its first arguments are
    **dict.fromkeys(("tr", "marked", "noted", "phrase", "gettext", "_"), ("one",)),
    **dict.fromkeys(("trn", "noted_n", "phrase_n", "ngettext"), ("one", "many")),
    **dict.fromkeys(("trc", "pgettext"), ("context", "one")),
    "npgettext": ("context", "one", "many"),
}
TEXT = r"""u?(?:'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*")"""
CALL = re.compile(rf"\b({'|'.join(CALLS)})\(((?:\s*{TEXT}\s*,?)+)")


class Message(NamedTuple):
    """As it stands in the source."""

    one: str
    context: str = ""
    many: str = ""


def _message(function: str, arguments: list[object]) -> Iterator[Message]:
    """That of a call, if it is written out there."""
    texts = {name: text for name, text in zip(CALLS[function], arguments, strict=False) if isinstance(text, str)}
    if len(texts) == len(CALLS[function]):
        yield Message(**texts | ({"context": NOTED} if function.startswith(NOTED) else {}))


def in_python(source: str) -> Iterator[Message]:
    """The messages of a module."""
    for node in ast.walk(ast.parse(source)) if "core.lib.language" in source or "gettext" in source else ():
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in CALLS:
            yield from _message(node.func.id, [getattr(argument, "value", None) for argument in node.args])


def in_script(source: str) -> Iterator[Message]:
    """Those of a script, where each is one text in quotes."""
    for function, arguments in CALL.findall(source):
        yield from _message(function, [ast.literal_eval(text) for text in re.findall(TEXT, arguments)])


def in_template(source: str) -> Iterator[Message]:
    """Those of a template, which Django writes as calls."""
    return in_script(templatize(source))


def in_start(source: str) -> Iterator[Message]:
    """Those of a starting point of the gallery: its card, and what to try."""
    card = next(yaml.safe_load_all(source))
    return map(Message, (card["title"], card["about"], *(one[part] for one in card["tries"] for part in ("do", "see"))))


def _opening(source: str) -> str:
    return " ".join((ast.get_docstring(ast.parse(source)) or "").split("\n\n")[0].split())


def in_controller(source: str) -> Iterator[Message]:
    """What it is for: its panel shows the first paragraph of its manual."""
    if re.match(r"The [\w -]+(controller|manager|collector)\b[^.:]*: ", opening := _opening(source)):
        yield Message(opening.replace("`", ""), NOTED)


def in_plugin(source: str) -> Iterator[Message]:
    """The same of an admission plugin, without its name."""
    if re.search(r"Plugin\):.*^    name = ", source, re.DOTALL | re.MULTILINE):
        yield Message(_opening(source).partition(": ")[2], NOTED)


def in_experiment(source: str) -> Iterator[Message]:
    """What a chaos experiment is called, and what it is about."""
    return (Message(text, NOTED) for text in re.findall(r"^(?:title|about) +(.+)", source, re.MULTILINE))


def in_glossary(source: str) -> Iterator[Message]:
    """Every definition, and the names of the simulator's own terms."""
    for term in parse_terms(source):
        yield Message(term.definition, CONTEXT)
        if term.is_simulator:
            yield Message(term.name, CONTEXT)


def in_topics(source: str) -> Iterator[Message]:
    """Return the title and the description of each topic of the learning path."""
    return (Message(topic[key]) for topic in yaml.safe_load(source).values() for key in ("title", "about"))


def in_retired(source: str) -> Iterator[Message]:
    """Return the messages that only earlier versions stored."""
    for row in yaml.safe_load(source):
        yield Message(row, NOTED) if isinstance(row, str) else Message(row[0], NOTED, row[1])


SOURCES = {
    "core/**/*.py": in_python,
    "core/web/dashboard/gallery/starts/*.yaml": in_start,
    "core/kubernetes/controllers/**/*.py": in_controller,
    "core/kubernetes/cloud/**/*.py": in_controller,
    "core/kubernetes/apiserver/admission/**/*.py": in_plugin,
    "core/simulator/faults/experiments/shipped/*.txt": in_experiment,
    "core/teaching/catalog/challenges/*/experiment.txt": in_experiment,
    "core/lib/glossary/terms.yaml": in_glossary,
    "core/teaching/topics/topics.yaml": in_topics,
    "core/lib/language/retired.yaml": in_retired,
    "static/js/**/*.js": in_script,
    "core/browser/web/*.js": in_script,
    "templates/**/*.html": in_template,
}


def gathered() -> dict[Message, list[str]]:
    """Every message, and the files that say it; file by file, so that a translator reads what belongs together."""
    found: dict[Message, list[str]] = defaultdict(list)
    for pattern, read in SOURCES.items():
        folder, star, rest = pattern.partition("*")
        paths = (ROOT / folder).glob(star + rest) if star else [ROOT / pattern]
        for path in sorted(paths):
            for message in sorted(set(read(path.read_text()))):
                found[message].append(os.path.relpath(path, ROOT))
    return found


def message_of(entry: polib.POEntry) -> Message:
    """What an entry translates."""
    return Message(entry.msgid, entry.msgctxt or "", entry.msgid_plural)


def updated(code: str, messages: dict[Message, list[str]]) -> polib.POFile:
    """A language's catalogue with these messages and no others; what was translated stays so."""
    old, new = polib.pofile(str(compiled(code).with_suffix(".po"))), polib.POFile(wrapwidth=0)
    new.header, new.metadata = old.header, old.metadata
    forms = int(re.findall(r"nplurals=(\d)", old.metadata["Plural-Forms"])[0])
    known = {message_of(entry): entry for entry in old}
    for message, files in messages.items():
        entry = known.get(message) or polib.POEntry(
            msgid=message.one,
            msgctxt=message.context or None,
            msgid_plural=message.many,
            msgstr_plural=dict.fromkeys(range(forms if message.many else 0), ""),
        )
        entry.occurrences = [(file, "") for file in files]
        new.append(entry)
    return new


def for_scripts(code: str, catalogue: polib.POFile) -> str:
    """What static/js/language.js reads. gettext writes its rule for plurals in C, which is JavaScript, too."""
    messages = {
        entry.msgid_with_context: list(entry.msgstr_plural.values()) or entry.msgstr
        for entry in catalogue.translated_entries()
        if any(file.endswith(".js") for file, _ in entry.occurrences)
    }
    rule = re.findall(r"plural=([^;]+)", catalogue.metadata["Plural-Forms"])[0]
    table = json.dumps(messages, ensure_ascii=False, indent=0)
    made = f"{{ code: '{code}', form: (n) => Number({rule}), messages: {table} }}"
    return f"// Written by `make messages`.\nglobalThis.catalogue = {made};\n"


def files(code: str, catalogue: polib.POFile) -> dict[Path, bytes]:
    """All that is written of a catalogue."""
    return {
        compiled(code).with_suffix(".po"): str(catalogue).encode(),
        compiled(code): catalogue.to_binary(),
        ROOT / "static" / "locale" / f"{code}.js": for_scripts(code, catalogue).encode(),
    }


def main() -> None:
    """Write them, and say what is left to translate."""
    messages = gathered()
    for code in OTHERS:
        catalogue = updated(code, messages)
        for path, content in files(code, catalogue).items():
            path.write_bytes(content)
        print(f"{code}: {len(catalogue.translated_entries())} of {len(catalogue)} messages are translated")


if __name__ == "__main__":
    main()
