"""The registry logins in `~/.docker/config.json`, from which courses create a pull Secret."""

import json
from base64 import b64decode, b64encode
from contextlib import suppress
from typing import Any

from core.kubernetes.kubelet.pod.pull_secrets import MALFORMED
from core.kubernetes.runtime.references import DOCKER_HUB, OLD_DOCKER_HUB
from core.lib.kube import nesting
from core.terminal.workstation.image import HOME
from core.terminal.workstation.process import ClientProcess

CONFIG = f"{HOME}/.docker/config.json"


def key_of(server: str) -> str:
    """Return the key under which the file has a registry."""
    host = server.rpartition("://")[2].partition("/")[0]
    return f"https://{OLD_DOCKER_HUB}/v1/" if host in ("", DOCKER_HUB, OLD_DOCKER_HUB) else host


async def logins_of(process: ClientProcess, server: str) -> list[str]:
    """Return the `user:password` for a registry, if there is one."""
    config = await _read(process)
    with suppress(*MALFORMED):
        return [b64decode(config["auths"][key_of(server)]["auth"]).decode()]
    return []


async def set_login(process: ClientProcess, server: str, login: str | None) -> None:
    """Store the `user:password` for a registry, or remove it."""
    config = await _read(process)
    config["auths"].pop(key_of(server), None)
    if login is not None:
        config["auths"][key_of(server)] = {"auth": b64encode(login.encode()).decode()}
    await process.write_file(CONFIG, json.dumps(config, indent="\t").encode() + b"\n")


async def _read(process: ClientProcess) -> dict[str, Any]:
    with suppress(OSError, *MALFORMED):
        config = nesting.loads(await process.read_file(CONFIG))
        return {**config, "auths": {**config.get("auths", {})}}
    return {"auths": {}}
