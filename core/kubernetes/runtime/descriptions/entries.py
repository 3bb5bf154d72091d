"""Turns the values of a description into an entry like those of the catalog."""

import re
from collections.abc import Mapping
from typing import Any

from core.kubernetes.runtime.descriptions.keys import BASE, OWN_DIRECTORY
from core.kubernetes.runtime.descriptions.variables import HAS_VARIABLES, has_variables
from core.linux.programs.servers import OWN_BINARY, SCRIPT
from core.linux.programs.servers.web import GRPC_HEALTH, SERVING

ENTRYPOINT, SERVER, MAIN = "docker-entrypoint.sh", "server", "main"
SERVER_COMMAND = re.compile(rf"(?<![\w.-]){SERVER}(?![\w.:-])")
FIXED = {"base": BASE, "size": 10, "layers": 2, "has": ["ab", "bash", "curl", "hey", "jq"], "entrypoint": [ENTRYPOINT]}


def runs_server(given: Mapping[str, Any]) -> bool:
    """Return whether the server is the main process, or the script names it."""
    return "script" not in given or SERVER_COMMAND.search(given["script"]) is not None


def needs_shell(given: Mapping[str, Any]) -> bool:
    """Return whether a description has a key that a shell carries out."""
    return "script" in given or "commands" in given or any("run" in each for each in given.get("responses", ()))


def to_entry(given: Mapping[str, Any]) -> dict[str, Any]:
    """Return the entry. It keeps all keys, so that the image's programs can read them."""
    entry = {**given, **FIXED, **_programs(given), "deaf": given.get("on_sigterm") == "ignore"}
    if given.get("distroless"):
        entry |= {"base": "distroless", "has": []}
    if given.get("takes_args"):
        entry |= {"entrypoint": [ENTRYPOINT, entry["program"]], "cmd": []}
    required = given.get("required", ())
    entry["env_errors"] = [{"when": {name: ""}, "message": f"error: {name} is not set"} for name in required]
    if "responses" in given:
        entry["responses"] = _with_grpc_health(given["responses"])
    elif "load" in given and "ports" not in given:
        entry |= {"responses": [], "ports": []}
    if has_variables(given):
        entry[HAS_VARIABLES] = True
    if "memory" in given and not runs_server(given):
        entry["script_memory"] = given["memory"]
    if (user := given.get("user", "0"))[0].isalpha() or user[0] == "_":
        entry["users"] = [f"{user}:1000:1000:/home/{user}"]
    return entry


def _programs(given: Mapping[str, Any]) -> dict[str, Any]:
    """Each of the `commands` starts the main process through the entry point, which checks the variables."""
    program = MAIN if "script" in given else SERVER
    executables = {f"{OWN_DIRECTORY}/{SERVER}": OWN_BINARY, "/bin/grpc_health_probe": "grpc_health_probe"}
    if "script" in given:
        executables[f"{OWN_DIRECTORY}/{MAIN}"] = SCRIPT
    own = {*executables, f"{OWN_DIRECTORY}/{ENTRYPOINT}"}
    alias = f'#!/bin/sh\nexec {OWN_DIRECTORY}/{ENTRYPOINT} {program} "$@"\n'
    aliases = {path: alias for path in given.get("commands", ()) if path not in own}
    return {"program": program, "cmd": [program], "executables": executables, "files": aliases | given.get("files", {})}


def _with_grpc_health(responses: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """A gRPC health check succeeds, unless a response has exactly its path."""
    own = [each for each in responses if each.get("path") == GRPC_HEALTH]
    return [*own, {"path": GRPC_HEALTH, "body": SERVING}, *(each for each in responses if each not in own)]
