"""Where everything of the API is. A path is also the name by which Django finds its address (`reverse`)."""

CLUSTERS = "/api/clusters"
CLUSTER = "/api/clusters/{name}"
STATUS = "/api/clusters/{name}/status"
FAULTS = "/api/clusters/{name}/faults"
IMPACT = "/api/clusters/{name}/faults/{seq}"
PREDICTIONS = "/api/clusters/{name}/predictions"
EXPERIMENTS = "/api/clusters/{name}/programmes"
ADMISSION = "/api/clusters/{name}/admission"
WHY = "/api/clusters/{name}/why/{subject}"
FORK = "/api/clusters/{name}/fork"
RESET = "/api/clusters/{name}/reset"
FILE = "/api/clusters/{name}/file"
CLOCK = "/api/clusters/{name}/clock/{action}"
FOLLOW = "/api/clusters/{name}/follow/{revision}"
DOCUMENT = "/api/openapi.json"
DOCS = "/api/docs"

CONVERTERS = {
    "{name}": "<cluster:name>",
    "{action}": "<slug:action>",
    "{seq}": "<int:seq>",
    "{revision}": "<int:revision>",
    "{subject}": "<path:subject>",
}
"""Parameters of a path as OpenAPI writes them → as Django does."""


def route(path: str) -> str:
    """The path as Django matches it."""
    for parameter, converter in CONVERTERS.items():
        path = path.replace(parameter, converter)
    return path.removeprefix("/")
