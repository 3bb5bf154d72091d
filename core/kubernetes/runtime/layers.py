"""Builds the files of an image's layer from its description in `imagefiles/` or in the catalog.

    directories   `PATH [MODE [UID:GID]]`;  links  path → target;  executables  path → the program's name in the registry
    files         path → content. A script is executable. `false` removes what an earlier description has
    edits         [path, old, new] changes a file of an earlier description

A base also has `tools`, which are in the directory `tools_in` or `elsewhere`, their `family`, and `releases`, each a version
and a code name. One that `extends` another starts with its keys, and without the tools that it `lacks`.
"""

import tomllib
from collections.abc import Iterable, Mapping
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

from core.linux.kernel.encoding import from_text
from core.linux.kernel.inodes import DIRECTORY, EXECUTABLE, FILE, SYMLINK, Inode, Layer, Tree, parent_of

Description = Mapping[str, Any]

FOLDER = Path(__file__).with_name("imagefiles")
BUILT_AT = 1_744_761_600.0  # 2025-04-16, the time of every file in an image
NEW_DIRECTORY = Inode(DIRECTORY, mode=0o755, mtime=BUILT_AT)


@cache
def description_of(name: str) -> Description:
    """Return the description in `imagefiles/`, with what it inherits."""
    own = tomllib.loads((FOLDER / f"{name}.toml").read_text(encoding="utf-8"))
    if "extends" not in own:
        return own
    parent = description_of(own["extends"])
    tools = [each for each in (*parent["tools"], *own["tools"]) if each not in own.get("lacks", ())]
    directories = [*parent["directories"], *own.get("directories", ())]
    return {**parent, **own, "tools": tools, "directories": directories, "files": parent["files"] | own["files"]}


def release_of(base: str, wanted: Iterable[str]) -> str:
    """Return the release of a base that one of the `wanted` versions or code names stands for, by default the first."""
    releases: list[str] = description_of(base).get("releases", [""])
    for word in wanted:
        for release in releases:
            if word in release.split(" ") or release.startswith(f"{word}."):
                return release
        if word[:1].isdecimal() and "." in word and releases[0]:
            return word
    return releases[0]


@lru_cache(maxsize=64)
def base_layer(base: str, release: str) -> Layer:
    """Return the layer of a base, which all its images share."""
    described, (version, _, codename) = description_of(base), release.partition(" ")
    words = {"release": version, "minor": ".".join(version.split(".")[:2]), "codename": codename}
    files = {path: text and filled(text, words) for path, text in described.get("files", {}).items()}
    tools = {tool_path(base, name): name for name in described.get("tools", ())}
    tree = build([{**described, "files": files, "executables": tools | described.get("executables", {})}], {})
    return Layer(f"{base} {version}".rstrip(), tree)


def tool_path(base: str, name: str) -> str:
    """Return where a base has, or would install, a tool."""
    described = description_of(base)
    folders = (folder for folder, names in described.get("elsewhere", {}).items() if name in names)
    return f"{next(folders, described.get('tools_in', '/usr/bin'))}/{name}"


def build(descriptions: Iterable[Description], below: Mapping[str, Inode]) -> Tree:
    """Return the files of the descriptions, of which later ones win. Parent directories are those of the layer `below`."""
    tree: Tree = {}
    for described in descriptions:
        tree.update(map(_directory, described.get("directories", ())))
        for path, target in described.get("links", {}).items():
            tree[path] = Inode(SYMLINK, target, 0o777, mtime=BUILT_AT)
        programs = {path: name and f"{EXECUTABLE}{name}\n" for path, name in described.get("executables", {}).items()}
        for path, text in (programs | described.get("files", {})).items():
            if text is False:
                tree.pop(path, None)
            else:
                tree[path] = _file(from_text(text))
        for path, old, new in described.get("edits", ()):
            tree[path] = _file(tree[path].data.replace(old, new))
    for path in list(tree):
        while path != "/" and (path := parent_of(path)) not in tree:
            tree[path] = below.get(path, NEW_DIRECTORY)
    return tree


def filled(text: str, words: Mapping[str, str]) -> str:
    """Return `text` with each `@name@` replaced."""
    for name, value in words.items():
        text = text.replace(f"@{name}@", value)
    return text


def _directory(text: str) -> tuple[str, Inode]:
    path, _, rest = text.partition(" ")
    mode, _, owner = rest.partition(" ")
    uid, gid = map(int, (owner or "0:0").split(":"))
    return path, Inode(DIRECTORY, "", int(mode or "755", 8), uid, gid, BUILT_AT)


def _file(content: str) -> Inode:
    return Inode(FILE, content, 0o755 if content.startswith(("#!", EXECUTABLE)) else 0o644, mtime=BUILT_AT)
