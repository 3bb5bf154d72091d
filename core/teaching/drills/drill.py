"""What a drill has in addition to a lab."""

from dataclasses import dataclass

from core.lib.kube.users import USERS
from core.lib.language import phrase
from core.teaching.drills.script import DrillScripts
from core.teaching.exercise_format.model.requirements import installation_advice
from core.teaching.parsing.variants import Variant

DOMAINS = {
    "troubleshooting": phrase("Troubleshooting"),
    "architecture": phrase("Cluster architecture"),
    "networking": phrase("Services and networking"),
    "workloads": phrase("Workloads and scheduling"),
    "storage": phrase("Storage"),
    "configuration": phrase("Configuration and security"),
    "design": phrase("Application design and build"),
    "deployment": phrase("Application deployment"),
    "observability": phrase("Observability and maintenance"),
}
"""The domains of the CKA and CKAD curricula, with their titles."""

DRILL, TASK = "drill", "task"
"""A drill asks for a diagnosis and a repair. A task gives a specification, and credit for each goal."""

DIFFICULTIES = {"easy": phrase("easy"), "medium": phrase("medium"), "hard": phrase("hard")}


@dataclass(frozen=True, slots=True)
class Drill:
    """One variant of a drill. `number` orders the drills, and is 0 if the drill has none."""

    domain: str
    difficulty: str
    number: int
    seed: int
    variant: Variant
    scripts: DrillScripts
    has_single_repair: bool = False
    requires: tuple[str, ...] = ()
    kind: str = DRILL
    is_outage: bool = False
    name: str = ""

    @property
    def is_task(self) -> bool:
        """Whether it has a specification in place of a fault."""
        return self.kind == TASK

    @property
    def sets_up_users(self) -> bool:
        """Whether the set-up adds simulated users. With several causes, that could tell them apart, so it is false."""
        setup = self.scripts.setup.commands
        has_users = any(each.command.startswith("load ") or USERS in f"{each.command}{each.given}" for each in setup)
        return has_users and not self.scripts.causes

    @property
    def installation_advice(self) -> str:
        """What the server must install for this drill, or an empty string. Show it with `translate_noted`."""
        return installation_advice(self.requires, self.name)

    @property
    def is_available(self) -> bool:
        """Whether the server has every program that the drill requires."""
        return not self.installation_advice

    @property
    def namespace(self) -> str:
        """The namespace of the objects that name none."""
        return self.variant.values["namespace"]
