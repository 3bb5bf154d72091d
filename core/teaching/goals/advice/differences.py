"""Finds the field in which the student's object differs from a goal. Pure.

`expression_mismatch` tells an author about any comparison. This module reports only a field of the object that was meant.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from core.lib.apimachinery.cel import CostLimitExceeded
from core.lib.apimachinery.cel.standard import DuplicateKeyError, PartEvaluator
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.apimachinery.steps import StepCounter, StepLimitExceeded, counting
from core.lib.kube.objects import Obj, is_deleting
from core.lib.language import noted
from core.teaching.expressions.expression_mismatch import EXPECTED, MIRRORED, STEPS_MAX, Scope
from core.teaching.expressions.functions import added_functions
from core.teaching.expressions.mismatch import excerpt
from core.teaching.goals.advice.spelling import is_misspelling, meant_choices
from core.teaching.goals.advice.targets import operands, resource_of

Path = tuple[str, ...]

VALUE = noted("The {kind} {name} has {target} set to “{found}”, but this goal needs “{verbatim}”.")
OTHER_VALUE = noted("This goal depends on {target} in the {kind} {name}.")
UNMET = noted("The {kind} {name} has {target} set to “{found}”, which does not meet this goal.")
NO_FIELD = noted("The {kind} {name} does not set {target}.")
NOT_IN_EVERY_ENTRY = noted("The {kind} {name} sets {target} in only some entries of that list.")
NO_KEY = noted("The {kind} {name} has no key “{verbatim}” in {target}. It has “{found}”.")
NO_ENTRY = noted("The {kind} {name} has no entry with {target} set to “{verbatim}”. It has “{found}”.")
SUBJECT = noted("The {kind} {name} names a {found}, not the {verbatim}.")
COUNT = noted("The number of matching {target} is {found}, but this goal needs {verbatim}.")
REMAINS = noted("The {kind} {name} still exists.")
NO_SETTING = noted("The {kind} {name} lacks a setting that this goal needs.")
OTHER_KEYS = noted("The {kind} {name} has “{found}” in {target}, but not what this goal needs.")
OTHER_COUNT = noted("The number of matching {target} is {found}, which does not meet this goal.")
WITHOUT_EXPECTED = {VALUE: UNMET, SUBJECT: UNMET, NO_ENTRY: OTHER_KEYS, NO_KEY: OTHER_KEYS, COUNT: OTHER_COUNT}
MAPS = ("data", "labels", "selector", "matchLabels", "nodeSelector", "hard")  # the user chooses their keys
INDEXED = "[]"  # stands in for the variable of an object that an index selects
IDENTITY = (("metadata", "name"), ("metadata", "namespace"), ("name",), ("namespace",), ("resource",), ("did",))
DELETION = ("metadata", "deletionTimestamp")  # a deletion or an eviction sets it, so it is no setting


class Difference(NamedTuple):
    """`sentence` is empty if nothing useful is known. `rank` counts the operands that were met, and then rates the value.

    `variable` names the environment variable whose value differs.
    """

    sentence: str = ""
    path: Path = ()
    found: str = ""
    expected: str = ""
    rank: tuple[int, ...] = (0,)
    obj: Obj | None = None
    is_named: bool = False
    variable: str = ""

    @property
    def is_status(self) -> bool:
        """Whether the cluster writes the field."""
        return self.path[:1] == ("status",) or (self.sentence, self.path) == (NO_FIELD, ("spec", "nodeName"))


def difference(
    tree: Node, variables: Mapping[str, Any], is_changed: Callable[[Obj], bool], *, is_generated: bool = False
) -> Difference:
    """Compare the first false operand that reads only `variables`. `is_changed` recognizes the student's objects."""
    search = Search(Scope(PartEvaluator(added_functions()), variables), is_changed, is_generated=is_generated)
    try:
        with counting(StepCounter(limit=STEPS_MAX)):
            for node in operands(tree):
                names = {name.value for name, _ in node.free_variables()}
                if names and names <= variables.keys() and not search.holds(node):
                    return search.compare(node)
    except StepLimitExceeded, CostLimitExceeded, DuplicateKeyError, RecursionError:
        pass
    return Difference()


@dataclass(frozen=True, slots=True)
class Search:
    """`paths` says where the variable of each macro lies in the object that is compared.

    An author writes `containers[0]` for the only container. An expression that `is_generated` has `exists` there.
    """

    scope: Scope
    is_changed: Callable[[Obj], bool]
    paths: Mapping[str, Path] = field(default_factory=dict)
    is_generated: bool = False

    def holds(self, node: Node) -> bool:
        """Return whether a condition is true."""
        return self.scope.value(node) is True

    def compare(self, node: Node) -> Difference:
        """Describe a condition that is not true. A wrong setting comes before the status that it causes."""
        match node:
            case Node(Kind.LOGICAL, _, "&&"):
                results = [self.holds(each) for each in node.children]
                found = [self.compare(each) for each, holds in zip(node.children, results, strict=True) if not holds]
                settings = (each for each in found if found[0].is_status and each.sentence and not each.is_status)
                best = next(settings, found[0])
                return best._replace(rank=(results.index(False) + best.rank[0], *best.rank[1:]))
            case Node(Kind.LOGICAL):
                return max(map(self.compare, node.children), key=lambda each: each.rank)
            case _ if not self.paths and (item := _indexed_object(node)):
                best = self._with(INDEXED, None, ()).compare(node)
                return best if best.obj else best._replace(obj=self.scope.value(item), is_named=True)
            case Node(Kind.MACRO, _, "exists" | "all", (items, _), (_,)):
                has_objects = resource_of(items) or items.qualified_name == "history"
                return self._objects(node) if has_objects else self._entries(node)
            case Node(Kind.CALL, _, "!_", (Node(Kind.MACRO, _, "exists", (items, test), (name,)),)) if resource_of(
                items
            ):
                remaining = (each for each in self.scope.value(items) or () if self._with(name, each, ()).holds(test))
                is_by_name = all(map(self._with(name, None, ())._is_identity, operands(test)))
                return Difference(REMAINS, obj=next(remaining, None)) if is_by_name else Difference()
            case Node(Kind.CALL, _, operator, (Node(Kind.CALL, _, ".size", (items,)), count)) if not self.paths:
                return self._count(items, operator, count)
            case Node(Kind.CALL, _, "!_", (flag,)) if _is_flag(flag) and (path := self._path(flag)):
                return Difference(UNMET, path, "true")
        return self._field(node)

    def _with(self, name: str, value: Any, path: Path | None) -> Search:
        paths = {} if path == () else dict(self.paths)
        return replace(
            self, scope=self.scope.bind(name, value, ""), paths=paths if path is None else paths | {name: path}
        )

    def _path(self, node: Node) -> Path | None:
        """Return the field that a node reads, without list indexes, and without the `object` of a history entry."""
        if not node.children:
            return self.paths.get(node.value) if node.kind is Kind.NAME else None
        if _indexed_object(node) is node:
            return self.paths.get(INDEXED)
        parent, key = self._path(node.children[0]), _key(node)
        return (*parent, key) if parent is not None and key and (parent or key != "object") else parent

    def _is_identity(self, test: Node) -> bool:
        return test.kind is Kind.CALL and self._path(test) in IDENTITY

    def _objects(self, macro: Node) -> Difference:
        """Compare the objects that the macro names or, if it names none, those that the student has changed."""
        (items, condition), name = macro.children, macro.names[0]
        blank, tests = self._with(name, None, ()), operands(condition)
        if macro.value == "all" and (guard := operands(condition, "||")[0]).value == "!_":
            tests = guard.children
        naming = [each for each in tests if blank._path(each) in (("metadata", "name"), ("name",))]
        naming = naming or [each for each in tests[:1] if "labels" in (blank._path(each) or ()) and tests[1:]]
        candidates = []
        for item in self.scope.value(items) or ():
            obj, search = item["object"] if items.qualified_name == "history" else item, self._with(name, item, ())
            is_meant = obj and all(map(search.holds, [*naming, *filter(blank._is_identity, tests)]))
            if is_meant and not is_deleting(obj) and (naming or self.is_changed(obj)):
                candidates.append((obj, search))
        if not candidates and macro.value == "all" and condition.kind is Kind.MACRO:  # such as a Pod for each node
            searches = (self._with(name, item, None) for item in self.scope.value(items) or ())
            return next((each.compare(condition) for each in searches if not each.holds(condition)), Difference())
        candidates.sort(key=lambda each: each[0]["metadata"].get("creationTimestamp", ""))
        if items.qualified_name == "history" or resource_of(items) == "pods":
            candidates = candidates[-1:]  # an older one can have an outdated template
        found = [(obj, search.compare(condition)) for obj, search in candidates if not search.holds(condition)]
        obj, best = max(found, key=lambda each: each[1].rank, default=(None, Difference()))
        return best if best.obj else best._replace(obj=obj, is_named=bool(naming))

    def _entries(self, macro: Node) -> Difference:
        items, condition = macro.children
        if not isinstance(entries := self.scope.value(items), list) or not entries:
            return self._field(items)
        searches = [self._with(macro.names[0], each, self._path(items)) for each in entries]
        required = _consequence(condition) if macro.value == "all" else condition
        unmet = (pair for pair in zip(entries, searches, strict=True) if not pair[1].holds(condition))
        found = [_with_variable(search.compare(required), entry, condition) for entry, search in unmet]
        best = max(found, key=lambda each: each.rank, default=Difference())
        if macro.value == "all" and best.sentence == NO_FIELD and len(found) < len(entries):
            return best._replace(sentence=NOT_IN_EVERY_ENTRY)
        if _is_computed(items) and best.sentence in (VALUE, UNMET):
            return Difference(OTHER_VALUE, best.path)
        if self.is_generated and _key(items) == "containers" and len(entries) == 1:
            return best
        first = searches[0]._path(operands(condition)[0])
        if macro.value == "exists" and best.sentence == VALUE and best.path == first:  # it may be another entry
            values = sorted({each.found for each in found if each.sentence == VALUE})
            return best._replace(sentence=NO_ENTRY, found=as_text(values), variable="")
        return best

    def _count(self, items: Node, operator: str, count: Node) -> Difference:
        is_filter = (items.kind, items.value) == (Kind.MACRO, "filter")
        resource, matches = resource_of(items.children[0] if is_filter else items), self.scope.value(items)
        if not resource or operator not in EXPECTED:
            return Difference()
        if is_filter and not matches and (found := self._objects(items)).sentence:
            return found
        expected = EXPECTED[operator].format(self.scope.value(count))
        return Difference(COUNT if matches else "", (resource.partition(".")[0],), str(len(matches or ())), expected)

    def _field(self, node: Node) -> Difference:
        actual, wanted, pattern = node, None, ""
        if node.kind is Kind.CALL and node.value in EXPECTED and len(node.children) == 2:
            (actual, wanted), pattern = node.children, EXPECTED[node.value]
            if actual.kind is Kind.LITERAL and node.value in MIRRORED:
                actual, wanted, pattern = node.children[1], actual, MIRRORED[node.value]
        if not (path := self._path(actual)) or path in IDENTITY or path in (("at",), ("by",), DELETION):
            return Difference()
        if wanted and (other := Difference(OTHER_VALUE, self._path(wanted) or ())).is_status:
            return other  # a status is no value to set
        found, expected = self.scope.value(actual), wanted and self.scope.value(wanted)
        if wanted and any(_key(each) == "data" for each in wanted.walk()):
            expected = None  # it can come from a Secret
        elif pattern == MIRRORED["@in"] and isinstance(found, dict):
            return _without_key(path, found, str(expected))
        if absent := self._absent(actual):
            return absent._replace(expected=as_text(expected)) if absent.is_status else absent
        is_plain = actual.kind is not Kind.CALL or actual.value in ("_[_]", ".orValue", "quantity", "string", "int")
        is_plain = is_plain and not _is_computed(actual)
        if expected is None or not is_plain or node.value in ("_!=_", ".matches"):
            return Difference(UNMET, path, as_text(found)) if is_plain and found else Difference(OTHER_VALUE, path)
        if pattern == EXPECTED["@in"] and isinstance(expected, list):
            pattern, expected = "{}", meant_choices(as_text(found), list(map(as_text, expected)))
        elif path[-1] == "image" and node.value == ".endsWith" and "/" not in str(found):
            pattern = "{}"
        rank = (0, 2 if is_misspelling(as_text(found), as_text(expected)) else 1)
        sentence = SUBJECT if path == ("subjects", "kind") else VALUE
        return Difference(sentence, path, as_text(found), pattern.format(as_text(expected)), rank)

    def _absent(self, node: Node) -> Difference | None:
        """Describe the first key on the way to a field that the object lacks."""
        if not node.children:
            return None
        owner, key = self.scope.value(node.children[0]), _key(node)
        if key and isinstance(owner, dict) and key not in owner:
            return _without_key(self._path(node.children[0]) or (), owner, key)
        return self._absent(node.children[0])


def _indexed_object(node: Node) -> Node | None:
    """Return the `objects.KIND.filter(…)[N]` that a node starts with."""
    match node:
        case Node(Kind.CALL, _, "_[_]", (Node(Kind.MACRO, _, "filter", (items, _)), _)) if resource_of(items):
            return node
    return _indexed_object(node.children[0]) if node.children else None


def _with_variable(found: Difference, entry: Any, condition: Node) -> Difference:
    """Name an entry of `env`, if the condition selects it by its name."""
    name = entry.get("name") if isinstance(entry, dict) and found.path[-2:] == ("env", "value") else None
    is_selected = name and any(each.kind is Kind.LITERAL and each.value == name for each in condition.walk())
    return found._replace(variable=str(name)) if is_selected else found


def _consequence(condition: Node) -> Node:
    """Return `b` of `a || b` if `a` only exempts the entries that the goal is not about, or else the condition."""
    *guards, last = operands(condition, "||")
    is_exempting = any(each.value in ("_!=_", "!_") for guard in guards for each in guard.walk())
    return last if is_exempting else condition


def _is_flag(node: Node) -> bool:
    return node.kind is Kind.SELECT or (node.kind, node.value) == (Kind.CALL, ".orValue")


def _is_computed(node: Node) -> bool:
    return any(each.kind is Kind.CALL and each.value in ("_+_", "_-_", "_*_", "_/_") for each in node.walk())


def _key(node: Node) -> str:
    match node:
        case Node(Kind.SELECT | Kind.SELECT_OPTIONAL | Kind.HAS, _, str(key)):
            return key
        case Node(Kind.CALL, _, "_[_]" | "_[?_]", (_, Node(Kind.LITERAL, _, str(key)))):
            return key
    return ""


def _without_key(path: Path, owner: Obj, key: str) -> Difference:
    if owner and path and path[-1] in MAPS:
        similar = [each for each in owner if is_misspelling(each, key)]
        return Difference(NO_KEY, path, as_text(similar or sorted(owner)), key, (0, 1))
    return Difference(NO_FIELD, (*path, key), rank=(0, 0, len(path)))


def as_text(value: Any) -> str:
    """Return a value on one line, with a map as a label selector. A nested map can be a Secret's data."""
    if isinstance(value, dict):
        return as_text([f"{key}={'…' if isinstance(each, dict) else as_text(each)}" for key, each in value.items()])
    if isinstance(value, list):
        return excerpt(", ".join(map(as_text, value)))
    return str(value).lower() if isinstance(value, bool) else excerpt(str(value))
