"""What a course provides by itself, in any of its files: images that it builds, API groups, host names and aliases."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cache

from core.classroom.kit_check.findings import Problem
from core.kits.kit import Kit
from core.workstation.addons import addon_files

GROUP = re.compile(r"""\bgroup"?: *["']?([a-z0-9.-]+)""")
HOST = re.compile(r"""(?:host(?:name)?s?:[\s\[-]{1,40}|--rule[= ])["']?([a-z0-9.-]+)""")
DEFINITION = re.compile(r"^[ $]*+(?:(?:alias|function) ([\w-]+)|([\w-]++) ?\(\))", re.MULTILINE)


@dataclass(slots=True)
class Course:
    """It defines `commands`, and runs `programs`. `repositories` has the URL of each name from `helm repo add`."""

    kit: Kit
    api_groups: set[str] = field(default_factory=set)
    hosts: set[str] = field(default_factory=set)
    commands: set[str] = field(default_factory=set)
    programs: set[str] = field(default_factory=set)
    built_images: set[str] = field(default_factory=set)
    buildable_images: set[str] = field(default_factory=set)
    image_problems: dict[str, list[Problem]] = field(default_factory=dict)
    repositories: dict[str, str] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.api_groups.update(_addon_groups())

    def note_text(self, text: str) -> None:
        """Record what a file defines."""
        self.api_groups.update(_groups_in(text))
        self.hosts.update(HOST.findall(text) if "Ingress" in text or "Route" in text or "--rule" in text else ())
        self.commands.update(map("".join, DEFINITION.findall(text)) if "alias " in text or "()" in text else ())

    def note_command(self, words: tuple[str, ...], *, may_build: bool = True) -> None:
        """Record what a command creates."""
        self.programs.add(words[0])
        match [word for word in words if not word.startswith("-")]:
            case ["helm", "repo", "add", name, url, *_]:
                self.repositories.setdefault(name, url)
            case ["docker" | "podman" | "minikube", *others] if {"build", "tag"} & set(others[:2]):
                images = {without_tag(word.rpartition("=")[2]) for word in words[2:]}
                self.built_images |= images
                if may_build:
                    self.buildable_images |= images


def without_tag(image: str) -> str:
    """Return an image's name as it is written, without its tag and digest."""
    return re.sub(r":[^/:]*$", "", image.partition("@")[0])


def _groups_in(text: str) -> Iterable[str]:
    return GROUP.findall(text) if "CustomResourceDefinition" in text else ()


@cache
def _addon_groups() -> list[str]:
    return [group for text in addon_files().values() for group in _groups_in(text)]
