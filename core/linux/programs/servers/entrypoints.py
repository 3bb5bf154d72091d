"""The entry point scripts of images, which check the environment and then execute their arguments."""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any, NoReturn

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.programs.accounts import read_accounts

ARGUMENT = re.compile(r"\$\{?[1@*]")
TAKES_ARGS = "cluster-viz: to pass arguments to the script of this image, add takes_args = true to its description"


def main(system: System) -> None:
    """Check the variables of the image's own server, and execute the command."""
    command = command_of(system)
    if starts_server(system, command):
        check_variables(system, read_variables(system))
    execute(system, command)


def tool(system: System) -> None:
    """Give the arguments to the image's tool, unless they are a command."""
    arguments, program = system.argv[1:], system.spec.application["program"]
    execute(system, arguments if arguments and system.which(arguments[0]) else [program, *arguments])


def redis(system: System) -> None:
    """Run redis-server as the user `redis`, who gets the working directory."""
    command = command_of(system)
    if command[0].endswith(".conf"):
        command = ["redis-server", *command]
    if command[0] == "redis-server":
        become(system, "redis", ["."])
    execute(system, command)


def command_of(system: System) -> list[str]:
    """Return the command. Arguments that start with an option are those of the image's own server."""
    arguments = list(system.argv[1:])
    if not arguments:
        system.exit(0)
    program = system.spec.application.get("program") or system.spec.application["cmd"][0]
    return [program, *arguments] if arguments[0].startswith("-") else arguments


def starts_server(system: System, command: Sequence[str]) -> bool:
    """Return whether the command is the image's own server."""
    return command[0] == system.spec.application.get("program")


def execute(system: System, command: Sequence[str], env: Mapping[str, str] | None = None) -> NoReturn:
    """Replace the entry point with the command, or end as the shell's `exec` does."""
    try:
        system.exec(command, env)
    except SystemCallError as error:
        is_missing = error.errno == Errno.ENOENT
        if is_missing and ARGUMENT.search(system.spec.application.get("script", "")):
            system.print(TAKES_ARGS, 2)
        refuse(
            system, f"{system.argv[0]}: exec: {command[0]}: {'not found' if is_missing else error}", 126 + is_missing
        )


def refuse(system: System, message: str, status: int = 1) -> NoReturn:
    """End with a message on standard error."""
    system.print(message, 2)
    system.exit(status)


def become(system: System, name: str, directories: Sequence[str]) -> None:
    """As root, give the directories to a user and become that user."""
    if system.identity()[0] != 0 or (user := read_accounts(system).user(name)) is None:
        return
    for path in directories:
        try:
            if system.stat(path).uid != user.uid:
                system.chown(path, user.uid, None)
        except SystemCallError as error:
            refuse(system, f"chown: changing ownership of '{path}': {error}")
    with suppress(SystemCallError):
        system.set_identity(user.uid, user.gid)
        return
    refuse(system, f'error: failed switching to "{name}": operation not permitted')


def read_variables(system: System) -> dict[str, str]:
    """Return the environment, with the variables that come from files (`NAME_FILE`) and from aliases."""
    application, env = system.spec.application, dict(system.env)
    for name in application.get("file_env", ()):
        if not (path := env.get(f"{name}_FILE")):
            continue
        if env.get(name):
            refuse(system, application["file_env_conflict"].format(name=name))
        try:
            env[name] = system.read_file(path).rstrip("\n")
        except SystemCallError as error:
            refuse(system, f"{system.argv[0]}: {path}: {error}")
    for name, alias in application.get("env_aliases", {}).items():
        env[name] = env.get(name) or env.get(alias, "")
    return env


def check_variables(system: System, env: Mapping[str, str]) -> None:
    """End if the image's rules refuse the environment."""
    if message := variable_error(system.spec.application, env):
        refuse(system, message)


def variable_error(application: Mapping[str, Any], env: Mapping[str, str]) -> str:
    """Return the message for the first rule of the catalog that the environment breaks, or nothing."""
    if (needed := application.get("needs_env")) and not any(env.get(name) for name in needed):
        return str(application["needs_env_message"])
    for rule in application.get("env_errors", ()):
        if all(re.fullmatch(pattern, env.get(name, ""), re.DOTALL) for name, pattern in rule["when"].items()):
            return str(rule["message"])
    return ""
