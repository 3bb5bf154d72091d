"""The entries that set a container's variables, and those whose name the image does not read."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from core.analysis.references.inputs import PodSource
from core.analysis.references.model import Field, Path
from core.analysis.references.names import FIELDS
from core.analysis.why.answer import Clause
from core.analysis.why.mismatches import with_correction, wrong_field
from core.analysis.why.similarity import is_typo
from core.analysis.why.view import View
from core.lib.kube.objects import Obj
from core.lib.language import tr

KEYS_MAX = 200  # of one entry in `envFrom`
REGULAR_USERS = "MYSQL_USER", "MARIADB_USER"  # they cannot create root, and MySQL then refuses to start
SYNONYMS = {
    **dict.fromkeys(("PASS", "PASSWD"), "PASSWORD"),
    **dict.fromkeys(("DATABASE", "DBNAME"), "DB"),
    **dict.fromkeys(("POSTGRESQL", "POSTGRE", "PG"), "POSTGRES"),
    "USERNAME": "USER",
    "HOSTNAME": "HOST",
    "MARIADB": "MYSQL",
    "MONGODB": "MONGO",
    "WP": "WORDPRESS",
}


class Variable(NamedTuple):
    """A variable, the `field` in `env` or `envFrom` that sets it, and the equivalent `entry` of `env`."""

    name: str
    field: Field
    entry: Obj

    @property
    def is_in_env(self) -> bool:
        """Whether it has its own entry, and does not come from `envFrom`."""
        return self.field.path[-2] == "env"

    @property
    def key(self) -> Field | None:
        """The key of a ConfigMap or Secret that has its value."""
        for name, reference in (self.entry.get("valueFrom") or {}).items():
            if name in FIELDS:
                return Field(FIELDS[name], self.field.namespace, reference.get("name", ""), ("data", reference["key"]))
        return None


class Environment(NamedTuple):
    """The variables of the container at `path`, in the order in which the kubelet sets them."""

    pod: PodSource
    path: Path
    container: Obj
    variables: Sequence[Variable]

    def last(self, name: str) -> Variable | None:
        """Return the entry that decides a variable's value."""
        return next((each for each in reversed(self.variables) if each.name == name), None)

    def place_of(self, name: str) -> Field:
        """Return the entry of `env` that has a variable, or else the place for a new one."""
        variable = self.last(name)
        end = self.pod.field((*self.path, "env", len(self.container.get("env") or ())))
        return variable.field if variable and variable.is_in_env else end


def environment_of(view: View, pod: PodSource, path: Path, container: Obj) -> Environment:
    """Return a container's variables as its manifest, ConfigMaps and Secrets define them now."""
    variables = []
    for index, source in enumerate(container.get("envFrom") or ()):
        for kind in sorted(source.keys() & FIELDS):
            name = source[kind].get("name", "")
            data = (view.objects.get(FIELDS[kind], pod.root.namespace, name) or {}).get("data") or ()
            for key in list(data)[:KEYS_MAX]:
                variable = source.get("prefix", "") + key
                entry = {"name": variable, "valueFrom": {kind.replace("Ref", "KeyRef"): {"name": name, "key": key}}}
                variables.append(Variable(variable, pod.field((*path, "envFrom", index), variable), entry))
    for index, entry in enumerate(container.get("env") or ()):
        variables.append(Variable(entry["name"], pod.field((*path, "env", index), entry["name"]), entry))
    return Environment(pod, path, container, variables)


def misnamed_variables(environment: Environment, application: Mapping[str, Any]) -> Iterator[tuple[Variable, str]]:
    """Yield each variable that an image of the catalog does not read, with the unset one that it was meant as."""
    read = _read_by(application)
    names = {each.name.removesuffix("_FILE") for each in environment.variables}
    given = {_meaning(name) for name in read if name in names}
    unset = [name for name in read if _meaning(name) not in given]
    for variable in environment.variables if unset else ():
        if variable.name.removesuffix("_FILE") in read:
            continue
        meant = [name for name in unset if _meaning(name) == _meaning(variable.name) or is_typo(variable.name, name)]
        if variable.entry.get("value") == "root":
            meant = [name for name in meant if name not in REGULAR_USERS]
        if meant:
            yield variable, max(meant, key=lambda name: name.partition("_")[0] == variable.name.partition("_")[0])


def misnamed_clause(view: View, environment: Environment, variable: Variable, meant: str) -> Clause:
    """Return the clause for a variable that its image does not read."""
    names = {"container": environment.container["name"], "written": variable.name, "name": meant}
    text = tr("The container {container} sets {written}, but its image reads {name}", **names)
    clause = wrong_field(view, text, tr("Rename {written} to {name}.", **names), variable.field, found=meant)
    if variable.is_in_env:
        return with_correction(clause, variable.field._replace(path=(*variable.field.path, "name")), meant)
    return with_correction(clause, environment.place_of(meant), variable.entry | {"name": meant})


def _read_by(application: Mapping[str, Any]) -> list[str]:
    login = [application["database"][part] for part in ("host", "user", "password") if "database" in application]
    database = [application["database_name"]["variable"]] if application.get("database_name") else []
    return [*application.get("file_env", ()), *login, *database]


def _meaning(name: str) -> frozenset[str]:
    """Return the words of a name, without those in which the images of one program differ."""
    words = {SYNONYMS.get(word, word) for word in name.upper().replace("-", "_").split("_")} - {"NAME", "INITDB"}
    if not words.isdisjoint(("USER", "PASSWORD", "HOST")):
        words -= {"DB", "ROOT"} if "MONGO" in words else {"DB"}
    return frozenset(words)
