"""A running SQL server: its variables, and the accounts that it created with its data directory."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from core.analysis.references.inputs import PODS, Inputs, PodSource
from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.mismatches import wrong_field
from core.analysis.why.policies import caller_name
from core.analysis.why.variables import Environment, environment_of
from core.analysis.why.view import View
from core.kubernetes.runtime.built.images import container_image
from core.lib.kube.objects import Obj
from core.lib.language import marked, tr
from core.linux.programs.servers.logins import ignored_variables

SERVERS = "mysqld", "mariadbd", "postgres"
TOO_LATE = marked(
    "{server} ignores the current value of {name}, because it had already initialized its data directory with another"
)
START_OVER = marked(
    "Restore the earlier value of {name}, make the change with SQL, or delete the server's volume and lose its data."
)


class Running(NamedTuple):
    """A running container: the `values` of its variables, which no clause may show, and its table in the catalog.

    `accounts` is what an SQL server has read from its data directory.
    """

    environment: Environment
    values: Mapping[str, str]
    application: Mapping[str, Any]
    accounts: list[str]

    @property
    def name(self) -> str:
        """The name of its workload."""
        return caller_name(self.environment.pod.pod)

    @property
    def is_database(self) -> bool:
        """Whether it is a server that checks logins."""
        return self.application.get("program") in SERVERS and bool(self.accounts)

    @property
    def ignored(self) -> list[str]:
        """The variables of an SQL server that have changed since it initialized its data directory."""
        return ignored_variables(self.values, self.accounts, is_postgres=self.application["program"] == "postgres")


def running_containers(view: View, pod: Obj) -> Iterator[Running]:
    """Yield the containers whose values are known. The past has none, nor has a view that is shared or hides anything."""
    inputs = Inputs(view, None, reads_nodes=not (view.is_shared or view.hidden))
    source = PodSource(Field.of(PODS, pod), pod)
    for path, container in source.containers():
        record = inputs.running(pod, container["name"])
        if record and not any(name.endswith("_FILE") for name in record.config.env):
            environment = environment_of(view, source, path, container)
            accounts = inputs.published(pod, container["name"], "accounts") or []
            yield Running(environment, record.config.env, container_image(record.config).application, accounts)


def ignored_clause(view: View, server: Running, name: str) -> Clause:
    """Return the clause for a variable that counts only in an empty data directory."""
    variable, text = server.environment.last(name), tr(TOO_LATE, server=server.name, name=name)
    field = variable.field if variable else server.environment.place_of(name)
    keys = [variable.key] if variable and variable.key else []
    return wrong_field(view, text, tr(START_OVER, name=name), field, *keys)
