"""The start of an etcd member: it reads its data directory, and the engine decides whether it can join its cluster."""

from collections.abc import Mapping

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import WRITE
from core.linux.programs.etcdctl import data_directory
from core.linux.programs.etcdctl.command_line import CommandError
from core.linux.programs.servers.lifecycle import log

PEER_URL = "http://localhost:2380"
NAME_MAX, URLS_MAX = 63, 4


def start_member(system: System, flags: Mapping[str, str]) -> str:
    """Return why the member cannot start, or nothing. A restored data directory takes the cluster back."""

    def start() -> str:
        directory = flags.get("data-dir") or f"{flags.get('name', 'default')}.etcd"
        try:
            return _start(system, flags, directory)
        except CommandError as error:
            return str(error)
        except SystemCallError as error:
            return f"cannot access data directory: {directory}: {str(error).lower()}"

    return system.once(start, "data directory")


def _start(system: System, flags: Mapping[str, str], directory: str) -> str:
    name, state = flags.get("name", "default"), flags.get("initial-cluster-state", "new")
    peer_url = data_directory.check_url(flags.get("initial-advertise-peer-urls", PEER_URL).partition(",")[0])
    if state not in ("new", "existing"):
        return f'invalid value "{state}" for flag -initial-cluster-state: valid values are new and existing'
    data_directory.make_directories(system, directory)
    if not system.access(directory, WRITE):
        return f"cannot access data directory: open {directory}/.touch: permission denied"
    found, database = data_directory.read_log(system, directory), ""
    if found is not None:
        path = f"{directory}/{data_directory.DATABASE}"
        database = system.read_file(path) if system.kind_of(path) else ""
        if not database or database.startswith(data_directory.IN_USE) == ("peers" in found):
            return f"failed to open database {path}: invalid database"
    initial = (
        data_directory.parse_cluster(flags.get("initial-cluster") or f"{name}={peer_url}") if found is None else {}
    )
    client_urls = flags.get("advertise-client-urls", "http://localhost:2379").split(",")[:URLS_MAX]
    result = system.host_call(
        "etcd/start",
        log=found,
        database=database,
        name=to_text(name[:NAME_MAX]) or "default",
        peer_url=peer_url,
        client_urls=[data_directory.check_url(url) for url in client_urls],
        initial_cluster=list(initial.values()),
        joins=state == "existing",
        quota=int(flags.get("quota-backend-bytes", "0")),
        is_forced=flags.get("force-new-cluster") == "true",
    )
    if result.get("erase"):
        data_directory.erase(system, directory)
    if result.get("log", found) != found:
        data_directory.write(system, directory, result["log"], data_directory.in_use(result["log"], system.time()))
    if "notice" in result:
        log(system, f"cluster-viz: {from_text(result['notice'])}")
    return from_text(result.get("error", ""))
