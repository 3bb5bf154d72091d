"""What a course provides by itself, in any of its files: images that it builds, API groups, host names and aliases."""

import posixpath
import re
import tomllib
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cache

from core.teaching.kit_check.classes import defined_classes
from core.teaching.kit_check.findings import Problem
from core.terminal.kits.kit import Kit
from core.terminal.workstation.addons import addon_files

GROUP = re.compile(r"""\bgroup"?: *["']?([a-z0-9.-]+)""")
HOST = re.compile(r"""(?:host(?:name)?s?:[\s\[-]{1,40}|--rule[= ])["']?([a-z0-9.-]+)""")
DEFINITION = re.compile(r"^[ $]*+(?:(?:alias|function) ([\w-]+)|([\w-]++) ?\(\))", re.MULTILINE)
WORKER = re.compile(r"(?<![\w-])worker-\d\b")
ENTRY_NAME = re.compile(r"""\bname: ["']?([\w.:/-]++)""")
K3D_PORT = re.compile(r"(\d{1,5}):(\d{1,5})(?:/tcp)?@(?:loadbalancer|server|agent)")
KIND_PORT = re.compile(r"containerPort: (\d{1,5})\s++hostPort: (\d{1,5})")
CLASS = re.compile(
    r"""kind: (Ingress|Gateway)Class\b(?>.{0,600}?\sname: )["']?([\w.-]++)"""
    r"""(?>.{0,600}?\scontroller(?:Name)?: )["']?([\w./-]++)""",
    re.DOTALL,
)


@dataclass(slots=True)
class Course:
    """It defines `commands`, `contexts` and `class_names`, and runs `programs`.

    repositories   the URL of each name from `helm repo add`
    host_ports     the port in the cluster for each one that kind or k3d publishes
    controllers    the controller of each class, by "ingress" or "gateway" and its name;  classes  the reverse
    workers        the simulator's node names that it uses
    """

    kit: Kit
    api_groups: set[str] = field(default_factory=set)
    hosts: set[str] = field(default_factory=set)
    commands: set[str] = field(default_factory=set)
    contexts: set[str] = field(default_factory=set)
    programs: set[str] = field(default_factory=set)
    described_programs: set[str] = field(default_factory=set)
    built_images: set[str] = field(default_factory=set)
    buildable_images: set[str] = field(default_factory=set)
    image_problems: dict[str, list[Problem]] = field(default_factory=dict)
    repositories: dict[str, str] = field(default_factory=dict)
    url_problems: dict[str, list[Problem]] = field(default_factory=dict)
    image_ports: dict[str, set[int]] = field(default_factory=dict)
    host_ports: dict[int, int] = field(default_factory=dict)
    controllers: dict[tuple[str, str], str] = field(default_factory=dict)
    classes: dict[str, set[str]] = field(default_factory=dict)
    class_names: set[str] = field(default_factory=set)
    workers: set[str] = field(default_factory=set)
    suggested_nodes: dict[str, str] = field(default_factory=dict)
    warnings: set[str] = field(default_factory=set)

    def __post_init__(self) -> None:
        self.api_groups.update(addon_groups())
        for description in self.kit.config.images.values():
            self.described_programs.update(map(posixpath.basename, tomllib.loads(description).get("files", ())))

    def note_text(self, text: str) -> None:
        """Record what a file defines."""
        self.api_groups.update(_groups_in(text))
        self.hosts.update(HOST.findall(text) if "Ingress" in text or "Route" in text or "--rule" in text else ())
        self.commands.update(map("".join, DEFINITION.findall(text)) if "alias " in text or "()" in text else ())
        self.contexts.update(ENTRY_NAME.findall(text.partition("\ncontexts:")[2].partition("\nusers:")[0]))
        self.class_names.update(defined_classes(text))
        self.workers.update(WORKER.findall(text) if "worker-" in text else ())
        for host, target in K3D_PORT.findall(text) if "k3d" in text else ():
            self.host_ports.setdefault(int(host), int(target))
        for target, host in KIND_PORT.findall(text) if "extraPortMappings" in text else ():
            self.host_ports.setdefault(int(host), int(target))
        for kind, name, controller in CLASS.findall(text):
            self.controllers[kind.lower(), name] = controller
            self.classes.setdefault(controller, set()).add(name)

    def note_command(self, words: tuple[str, ...], *, may_build: bool = True) -> None:
        """Record what a command creates."""
        self.programs.add(words[0])
        match [word for word in words if not word.startswith("-")]:
            case ["helm", "repo", "add", name, url, *_]:
                self.repositories.setdefault(name, url)
            case ["kubectl" | "k", "config", "rename-context", _, name, *_]:
                self.contexts.add(name)
            case ["kubectl" | "k", *others] if "set-context" in others and " --cluster" in " ".join(words):
                self.contexts.update(others[others.index("set-context") + 1 :][:1])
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
def addon_groups() -> list[str]:
    """Return the API groups of the add-ons, whose controllers are simulated."""
    return [group for text in addon_files().values() for group in _groups_in(text)]
