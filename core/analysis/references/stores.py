"""Recognizes a data store by its manifest: whether it needs a majority, and whether its data outlasts a Pod. Pure."""

import re
from collections.abc import Iterable, Iterator, Sequence
from posixpath import basename
from typing import NamedTuple

from core.kubernetes.runtime.images import Image, PullError, resolve
from core.lib.kube.objects import Obj
from core.lib.kube.pods import template_of
from core.linux.programs.servers.standin import option

STATELESS_VOLUMES = {"name", "configMap", "downwardAPI", "emptyDir", "image", "projected", "secret"}
EMBEDDED_DATABASE = re.compile(
    r"sqlite|jdbc:(?:h2|hsqldb):(?:file|mem)|(?:db|database)\w{0,9}=h2$|=\.?/[\w./-]+\.db$", re.I | re.M
)
ALWAYS, NEVER = "", "(?!)"


class Product(NamedTuple):
    """`image` matches an image's name. `no_data` is searched in a container's names and settings."""

    image: str
    no_data: str = NEVER
    needs_majority: bool = False  # only if that is the whole rule, whatever the settings and however a member leaves
    has_primary: bool = False


PRODUCTS = (
    Product("zookeeper|clickhouse-keeper|etcd|consul|rqlite", needs_majority=True),
    Product("vault|openbao", r"storage\W+(?!raft|file|inmem)\w+\W*\{", has_primary=True),
    Product("nats", r"\A(?!.*(jetstream|^--?js$))"),
    Product("(elastic|open)search", "coordinat"),
    Product("sentinel", ALWAYS),
    Product("redis|valkey|keydb", r"allkeys-|--appendonly\s+no", has_primary=True),
    Product("cockroach(db)?|galera|kafka|minio|rabbitmq|redpanda|xtradb-cluster"),
    Product("mongo(db)?|mysql|mariadb|percona", has_primary=True),
    Product(r"postgres(ql)?|postgis|pgvector|timescaledb|spilo|patroni|mssql", has_primary=True),
    Product("cassandra|scylla|clickhouse|couchdb|influxdb|meilisearch|neo4j|qdrant|solr"),
)


class Server(NamedTuple):
    """What decides on the data directory of a server in the catalog. The default is the image's PGDATA or volume.

    options    the command-line options that name it
    overrides  searched in the arguments, mount paths and settings; if it is found, the directory is unknown
    variables  a pattern for the variables that move it; if `is_set_by_variable`, their value is the directory
    directory  the default, if the catalog does not have it
    """

    options: tuple[str, ...] = ()
    overrides: str = NEVER
    variables: str = ""
    is_set_by_variable: bool = False
    directory: str = ""


MYSQL = Server(("--datadir",), r"^/etc/my|^--defaults-")
SERVERS = {  # by program
    "postgres": Server(("-D",), r"config[_-]file|data[_-]directory", "PGDATA", is_set_by_variable=True),
    "mysqld": MYSQL,
    "mariadbd": MYSQL,
    "mongod": Server(("--dbpath",), r"^(?:--config|-f$)"),
    "redis-server": Server(("--dir",), r"^--include|^--dir "),
    "rabbitmq-server": Server((), "^/etc/rabbitmq", r"RABBITMQ_MNESIA_\w+", directory="/var/lib/rabbitmq/mnesia"),
    "cassandra": Server((), r"^/etc/cassandra|^-D", r"CASSANDRA_CONF|JVM_\w+", directory="/var/lib/cassandra"),
    "eswrapper": Server((), r"/config\b", r"path\.data|ES_\w*PATH\w+", directory="/usr/share/elasticsearch/data"),
    "zkServer.sh": Server((), r"^/conf\b", "ZOO_DATA_DIR", is_set_by_variable=True, directory="/data"),
}
SAME_SERVER = {"mariadbd": ("mysqld",), "httpd": ("httpd-foreground",)}
ABSOLUTE_PATH = re.compile(r"/[\w./-]+")
VENDOR = r"(?:^|/)(?:(?:cp|mariadb|percona|server|redis|valkey)-)*"  # `flask-mysql` is an application
EDITION = r"(?:[-/](?:server|community|enterprise|oss|ha|repmgr|stack|cluster|alpine|\d+))*"
CLIENT = re.compile(r"(?:\b|_)(?:exporter|client|cli|agent|injector|operator|proxy|gateway|backup|mongos)$")
COPY = re.compile(r"cache|arbiter|\b(?:replicas?|slave|follower|secondary|read)$")
IN_MEMORY = re.compile("redis|valkey|keydb")  # a cache, unless it has a volume for data
NOT_DATA = re.compile(r"/etc\b|\b(?:te?mp|run|shm|logs?|conf\w*|certs?|tls|cache|sockets?|plugins|home|initdb)\b")
IDLE = re.compile(r"(?:^|-\w*c |; |do )(?:\S*/)?(?:sleep (?:inf|\d{4}|\d+[hd])|tail -f /dev/null)|do sleep \d+; done$")


class Store(NamedTuple):
    """If `is_ephemeral`, the data is on the emptyDir `volume`, or else in the file system of `container`."""

    container: str
    needs_majority: bool
    has_primary: bool
    is_ephemeral: bool
    volume: str
    paths: tuple[str, ...]  # the persistent mounts that can hold the data
    directory: str  # empty if unknown


def store_of(workload: Obj, configmaps: Sequence[Obj] = ()) -> Store | None:
    """Return the store that a workload runs. `configmaps` are those of its namespace."""
    if CLIENT.search(workload["metadata"]["name"]) or is_idle(workload):
        return None
    stores = (_store_in(workload, each, configmaps) for each in template_of(workload)["spec"]["containers"])
    return next(filter(None, stores), None)


def loses_data(before: Obj, after: Obj) -> bool:
    """Return whether an edit of a workload changes a database's mounts, or replaces one without a persistent volume."""
    store = store_of(before)
    if store and store.is_ephemeral and template_of(before) != template_of(after):
        return True
    pairs = zip(template_of(before)["spec"]["containers"], template_of(after)["spec"]["containers"], strict=False)
    changed = (old for old, new in pairs if old.get("volumeMounts") != new.get("volumeMounts"))
    return any(data_directory({"image": each["image"]}, "") for each in changed)


def is_idle(workload: Obj) -> bool:
    """Return whether all containers only sleep, as those of a toolbox do."""
    containers = template_of(workload)["spec"]["containers"]
    return all(IDLE.search(" ".join(_command(each))) and not each.get("ports") for each in containers)


def settings_of(container: Obj, configmaps: Iterable[Obj], volumes: Iterable[Obj] = ()) -> Iterator[str]:
    """Yield the command, and `NAME=value` for the variables and for the ConfigMaps that they or `volumes` use."""
    variables = container.get("env") or ()
    yield from _command(container)
    yield from (f"{each['name']}={each.get('value')}" for each in variables)
    references = [(each.get("valueFrom") or {}).get("configMapKeyRef") for each in variables]
    references += [each.get("configMapRef") for each in container.get("envFrom") or ()]
    references += [each.get("configMap") for each in volumes]
    names = {each.get("name") for each in references if each}
    for obj in configmaps:
        if obj["metadata"].get("name") in names:
            yield from (f"{name}={value}" for name, value in (obj.get("data") or {}).items())


def _store_in(workload: Obj, container: Obj, configmaps: Sequence[Obj]) -> Store | None:
    image = re.sub(r"[:@][^/]*$", "", container["image"])
    product = next((each for each in PRODUCTS if re.search(f"{VENDOR}(?:{each.image}){EDITION}$", image)), None)
    if product is None and any(map(EMBEDDED_DATABASE.search, settings_of(container, configmaps))):
        product = Product(image)
    if product is None or CLIENT.search(container["name"]):
        return None
    name = workload["metadata"]["name"]
    volumes = {each["name"]: each for each in template_of(workload)["spec"].get("volumes") or ()}
    text = "\n".join([name, container["name"], *settings_of(container, configmaps, volumes.values())])
    needs_majority = product.needs_majority and workload["kind"] == "StatefulSet"
    directory = "" if IN_MEMORY.search(image) else data_directory(container, text)
    mounts = [each for each in container.get("volumeMounts") or () if _overlaps(each["mountPath"], directory)]
    stateless = {key for key, each in volumes.items() if each.keys() <= STATELESS_VOLUMES}
    paths = tuple(each["mountPath"] for each in mounts if each["name"] not in stateless)
    data = (each["name"] for each in mounts if "data" in each["name"] or not NOT_DATA.search(each["mountPath"]))
    volume = next((each for each in data if "emptyDir" in volumes.get(each, ())), "")
    is_cache = COPY.search(name) or (IN_MEMORY.search(image) and not volume)
    is_expendable = is_cache or re.search(product.no_data, text, re.I | re.M | re.S)
    has_primary = product.has_primary and not COPY.search(name)
    return Store(container["name"], needs_majority, has_primary, not (paths or is_expendable), volume, paths, directory)


def data_directory(container: Obj, settings: str) -> str:
    """Return where a known server writes its data, or "" if a script, a Secret or a configuration file could decide."""
    try:
        image = resolve(container["image"])
    except PullError:
        return ""
    server, arguments = SERVERS.get(image.program), server_arguments(container, image)
    if not image.known or server is None or arguments is None:
        return ""
    mounts = (each["mountPath"] for each in container.get("volumeMounts") or ())
    if re.search(server.overrides, "\n".join([*arguments, *mounts, settings]), re.M):
        return ""
    if IN_MEMORY.search(image.program) and names_configuration(arguments):
        return ""
    if directory := option([image.program, *arguments], *server.options):
        return directory if ABSOLUTE_PATH.fullmatch(directory) else ""
    if server.variables and any(each.get("secretRef") for each in container.get("envFrom") or ()):
        return ""
    if server.variables and (variable := re.search(rf"^(?:{server.variables})=(.*)", settings, re.M)):
        return variable[1] if server.is_set_by_variable and ABSOLUTE_PATH.fullmatch(variable[1]) else ""
    if IN_MEMORY.search(image.program):
        return container.get("workingDir") or image.working_dir
    return dict(image.env).get("PGDATA") or server.directory or next(reversed(image.volumes), "")


def server_arguments(container: Obj, image: Image) -> list[str] | None:
    """Return the arguments of an image's own server, or None if the container runs something else, such as a script."""
    if container.get("command"):
        words = _command(container)
        words = words[1:] if image.entrypoint and basename(words[0]) == basename(image.entrypoint[0]) else words
    else:
        words = _command(container) or list(image.cmd)
    if words and words[0].startswith("-"):  # the entry point adds the server's name
        return words
    names = {image.program, *SAME_SERVER.get(image.program, ())}
    return words[1:] if words and basename(words[0]) in names else None


def names_configuration(arguments: Sequence[str]) -> bool:
    """Return whether the arguments of `redis-server` name a configuration file, which can only come first."""
    return bool(arguments) and not arguments[0].startswith("--")


def _overlaps(path: str, other: str) -> bool:
    return all(a == b for a, b in zip(re.findall("[^/]+", path), re.findall("[^/]+", other), strict=False))


def _command(container: Obj) -> list[str]:
    return [str(word) for key in ("command", "args") for word in container.get(key) or ()]
