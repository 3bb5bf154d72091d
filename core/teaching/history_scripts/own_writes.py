"""Tells which of the writes during a typed command are its own. Pure.

The history does not name the client of a write, so the command's text decides. If the text does not show what the command
can write, as with Helm or a script, every write counts as its own.
"""

import re
from collections import Counter

from core.lib.kube.objects import is_deleting, key_of
from core.teaching.history_scripts.history import Write
from core.teaching.history_scripts.typed_commands import Typed, container_session
from core.teaching.parsing.here_documents import HERE_DOCUMENT

KUBECTL = r"(kubectl|k) (-\S+ (\S+ )??)*"
READERS = rf"({KUBECTL}(get|describe|top|explain|rollout (status|history)|wait)|sleep|ls|cat|grep|head|tail|wc|echo|jq)"
WRITES_NOTHING = re.compile(rf"({READERS}|{KUBECTL}(exec|logs|cp|events|port-forward))( .*)?|\w+=\S*|\d*")
WRITING_VERBS = "apply|create|delete|replace|patch|set|scale|label|annotate|taint|run|expose|autoscale|rollout"
WRITES_BY_NAME = re.compile(rf"{KUBECTL}({WRITING_VERBS}) .*")
HIDES_NAMES = re.compile(r"[$`]|://| (-[lk]|--selector|--field-selector|--all|--prune|--kustomize)|restart \w+( -|$)")
READS_MANIFEST = re.compile(r" (-R?f|--filename)")
QUOTED = re.compile(r"""'[^']*'|"(?:(?!\$\()[^"`])*\"""")  # without a command in it
SEPARATOR = re.compile(r"[;&|\n`)]+|(?<=\$)\(")
NAME = re.compile(r"[\w.:-]*\w")


def own_writes(typed: Typed, during: list[Write]) -> list[Write]:
    """Return the writes that a command has made, out of all that users made between its start and its end."""
    commands = _simple_commands(typed.line)
    writers = [each for each in commands if not WRITES_NOTHING.fullmatch(each)]
    if not writers:
        return []
    if container_session(typed):
        return [write for write in during if write.resource == "pods"]
    if not all(_names_its_objects(typed, each) for each in writers):
        return during
    names = _words(typed, [each for each in commands if re.match(KUBECTL, each) and each not in writers])
    updates: Counter[tuple[str, str]] = Counter()
    own = []
    for write in during:
        key = key_of(write.obj)
        is_generated = write.before is None and "generateName" in write.obj["metadata"]
        is_update = write.after is not None and not is_deleting(write.after)
        updates[write.resource, str(key)] += is_update
        is_surplus = is_update and updates[write.resource, str(key)] > len(writers)  # each writes an object once
        if is_generated or (key.name in names and not is_surplus):
            own.append(write)
    return own


def _words(typed: Typed, readers: list[str]) -> set[str]:
    """Return the possible names in a command and its files, without those that only its `readers` have."""
    line = typed.line
    for reader in readers:
        line = line.replace(reader, "")
    text = "\n".join([line, *filter(None, typed.first.files.values())])
    return {word for name in NAME.findall(text) for word in (name, *name.split(":"))}


def _simple_commands(line: str) -> list[str]:
    """Split a command line roughly. Of a quoted word, only its `$` is left."""
    first, _, rest = line.replace("\\\n", " ").partition("\n")
    if end := HERE_DOCUMENT.search(first):
        rest = f"\n{rest}".partition(f"\n{end[1]}")[2]
    unquoted = QUOTED.sub(lambda found: "$" if found[0][0] == '"' and "$" in found[0] else "_", f"{first}\n{rest}")
    return [each.strip() for each in SEPARATOR.split(unquoted)]


def _names_its_objects(typed: Typed, command: str) -> bool:
    """Return whether the log has the name of each object that a simple command can write."""
    if not WRITES_BY_NAME.fullmatch(command) or HIDES_NAMES.search(command):
        return False
    if not READS_MANIFEST.search(command):
        return True
    files = typed.first.files.values()
    is_logged = bool(files) and None not in files and not typed.node and not re.search(r"[>|]", typed.line)
    return is_logged or (bool(HERE_DOCUMENT.search(command)) and "$" not in typed.line)
