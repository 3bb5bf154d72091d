"""What a repair must achieve: the fields of a drill's `repair` step."""

from contextlib import suppress
from dataclasses import dataclass, replace

from core.lib.language import Phrase, phrase
from core.teaching.drills.changes.entries import Entry, read_entries
from core.teaching.drills.guard_rails import NAMES
from core.teaching.drills.script import Script
from core.teaching.exercise_format.access.comparison import ACCESS_KEYS, AccessGoal, read_access_goal
from core.teaching.exercise_format.clauses import UNCOMPILED, CommandGoal
from core.teaching.exercise_format.declared_goals.compiling import DEFAULT_SCOPE, GoalScope, UndefinedKind, compile_goal
from core.teaching.exercise_format.declared_goals.reading import OPTIONS, DeclaredGoal, read_declared
from core.teaching.exercise_format.declared_goals.sentences import other_sentence, sentence_of
from core.teaching.expressions.compiling import Expression
from core.teaching.parsing.fields import Fields
from core.teaching.parsing.problems import Problems
from core.teaching.scripts.manual_roles import read_script_without_roles

SECONDS_MAX = 1800
GOALS_MAX = 12
CONDITIONS_MAX = 8  # under `and`
NAME_MAX = 120  # characters
POINTS_MAX = 20  # of one goal
TYPES = (*OPTIONS, "request", "run", *ACCESS_KEYS, "that", "script")
NOT_MET = phrase("This goal is not met: {goal}.")
NO_HISTORY = "a check sees only the repaired cluster, so a drill cannot have {name!r}"


@dataclass(frozen=True, slots=True)
class Goal(CommandGoal):
    """Has one of `request`, `run`, `that`, `script` and `access`. `say` is what is still wrong if the goal is not met.

    A goal of a task earns `points`, but only if the goals at the indexes `needs` are met too.
    `also` are its further conditions, each with a `say` of its own. A `declared` goal is compiled to `that`.
    """

    that: Expression | None = None
    script: Script | None = None
    points: int = 1
    needs: tuple[int, ...] = ()
    name: str = ""
    also: tuple[Goal, ...] = ()
    access: AccessGoal | None = None
    declared: DeclaredGoal | None = None
    changes: tuple[Entry, ...] = ()  # the goal fails if one of these objects has a change that is not allowed

    @property
    def conditions(self) -> tuple[Goal, ...]:
        """Everything that must hold for the goal to be met."""
        return (self, *self.also)

    @property
    def commands(self) -> str:
        """The text that it runs on the workstation."""
        exchanges = self.script.commands if self.script else ()
        return "\n".join([self.run, *(line for each in exchanges for line in (each.command, *each.given))])


@dataclass(frozen=True, slots=True)
class Criteria:
    """`settles` and `lasts` are virtual seconds, and `allow` names the guard rails that are turned off."""

    wants: tuple[Goal, ...]
    allow: tuple[str, ...]
    settles: float
    lasts: float
    replaces_pods: bool
    has_partial_credit: bool = False
    keep: tuple[str, ...] = ()  # see kept_fields.py
    changes: tuple[Entry, ...] | None = None  # including those of the goals; None allows every change

    @property
    def conditions(self) -> list[Goal]:
        """The conditions of all goals."""
        return [condition for goal in self.wants for condition in goal.conditions]

    @property
    def maximum(self) -> int:
        """The points of a check that passes."""
        return sum(goal.points for goal in self.wants) if self.has_partial_credit else 1


def read_criteria(fields: Fields, *, has_partial_credit: bool = False) -> Criteria:
    """Raises BadLab."""
    entries = list(fields.inner("wants", []))
    wants = tuple(_task_goal(each, len(entries)) if has_partial_credit else _goal(each) for each in entries)
    if has_partial_credit and not wants:
        fields.report("a task needs at least one goal in 'wants'", "wants")
    if len(wants) > GOALS_MAX:
        fields.report(f"a repair can have at most {GOALS_MAX} goals", "wants")
    allow = fields.texts("allow", [])
    for entry in allow:
        if (first := entry.partition(" ")[0]) not in NAMES and "/" not in first:
            fields.report(f"unknown guard rail {first!r}; choose from: {', '.join(NAMES)}", "allow")
    keep = fields.texts("keep", [])
    if any(len(entry.split()) < 2 for entry in keep):
        fields.report("an entry of 'keep' names an object and its fields, such as `deployment/web command`", "keep")
    settles, lasts = _seconds(fields, "settles", 60.0), _seconds(fields, "lasts", 120.0)
    changes = read_entries(fields)
    if of_goals := tuple(entry for goal in wants for entry in goal.changes):
        changes = (changes or ()) + of_goals
    return Criteria(wants, allow, settles, lasts, fields.take("replace", bool, True), has_partial_credit, keep, changes)


def _task_goal(fields: Fields, count: int) -> Goal:
    points = fields.take("points", int, 1)
    if not 1 <= points <= POINTS_MAX:
        fields.report(f"'points' must be between 1 and {POINTS_MAX}", "points")
    is_number = isinstance(fields.found.get("needs"), int)
    numbers = [fields.take("needs", int)] if is_number else fields.take("needs", list, [])
    if not all(type(number) is int and 1 <= number <= count for number in numbers):
        fields.report(f"'needs' must have the numbers of other goals, from 1 to {count}", "needs")
        numbers = []
    changes = read_entries(fields) or ()
    return replace(_goal(fields), points=points, needs=tuple(number - 1 for number in numbers), changes=changes)


def _goal(fields: Fields) -> Goal:
    name = fields.take("name", str, "").strip()
    if len(name) > NAME_MAX or "\n" in name:
        fields.report(f"'name' must be one line of at most {NAME_MAX} characters", "name")
    also = tuple(map(_condition, fields.inner("and", [])))
    if len(also) > CONDITIONS_MAX:
        fields.report(f"'and' can have at most {CONDITIONS_MAX} conditions", "and")
    return replace(_condition(fields), name=name, also=also)


def _condition(fields: Fields) -> Goal:
    types = list(filter(fields.has, TYPES))
    if len(types) != 1:
        fields.report(f"a goal must have exactly one of: {', '.join(TYPES)}")
        return Goal(fields.take("say", str, ""))
    say = fields.take("say", str) if types[0] in ("that", "script") else fields.take("say", str, "")
    if types[0] in OPTIONS:
        return _declared(fields, say)
    say = say or NOT_MET.format(goal=other_sentence(fields.found, hides_values=True))
    if fields.has("that"):
        goal = Goal(say, that=fields.expression("that"))
    elif types[0] in ACCESS_KEYS:
        goal = Goal(say, access=read_access_goal(fields))
    elif fields.has("script"):
        script = read_script_without_roles(fields.place, fields.take("script", str), fields.line)
        goal = Goal(say, script=script)
    else:
        goal = Goal.read(say, fields)
    fields.end()
    return goal


def _declared(fields: Fields, say: str) -> Goal:
    goal = Goal(say, that=UNCOMPILED)
    for name in filter(fields.has, ("once", "replaced")):
        fields.report(NO_HISTORY.format(name=name), name)
    with fields.collecting(), suppress(UndefinedKind):  # the drill's manifests can define it
        goal = replace(goal, declared=read_declared(fields))
        fields.end()
        return _compiled(goal, DEFAULT_SCOPE)
    return goal


def with_scope(criteria: Criteria, scope: GoalScope, problems: Problems) -> Criteria:
    """Compile the declared goals for the drill's namespace and manifests."""

    def scoped(goal: Goal) -> Goal:
        with problems.collecting():
            goal = _compiled(goal, scope)
        return replace(goal, also=tuple(map(scoped, goal.also)))

    return replace(criteria, wants=tuple(map(scoped, criteria.wants)))


def _compiled(goal: Goal, scope: GoalScope) -> Goal:
    """Raises BadLab."""
    if goal.declared is None:
        return goal
    sentence = sentence_of(goal.declared, hides_values=True, manifests=scope.manifests)
    say = goal.say if goal.say and not isinstance(goal.say, Phrase) else NOT_MET.format(goal=sentence)
    return replace(goal, say=say, that=compile_goal(goal.declared, scope))


def _seconds(fields: Fields, name: str, default: float) -> float:
    seconds = fields.take(name, float, default)
    if not 1 <= seconds <= SECONDS_MAX:
        fields.report(f"{name!r} must be between 1 and {SECONDS_MAX} seconds", name)
    return seconds
