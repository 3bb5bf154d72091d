"""Recognizes compilers and language runtimes, which the simulator refuses."""

from collections.abc import Sequence

from core.linux.kernel.calls import System

DESCRIBE_INSTEAD = (
    "compilers and language runtimes do not run in the simulator. To give an image the behavior of your application, "
    "describe it (see Describing an image in the manual)"
)
LANGUAGE_TOOLS = frozenset(
    "bun bundle cargo cc clang composer deno dotnet flask g++ gcc gem go gradle gunicorn irb java javac jshell "  # noqa: SIM905
    "make mvn node nodejs nodemon npm npx perl php pip pnpm poetry python rails ruby rustc uv uvicorn yarn".split()
)
LAUNCHERS = frozenset({"--", "-c", "bash", "docker-entrypoint.sh", "dumb-init", "env", "exec", "sh", "tini"})


def is_language_tool(name: str) -> bool:
    """Return whether a program, such as `python3.12`, compiles or runs code."""
    return name.rstrip("0123456789.") in LANGUAGE_TOOLS


def language_in(command: Sequence[str]) -> str:
    """Return the compiler or runtime that a command starts, unless the simulator can run that command."""
    names = [word.rpartition("/")[2] for word in " ".join(command).split()]
    program = next((name for name in names if name not in LAUNCHERS), "")
    return program if is_language_tool(program) and "http.server" not in names else ""


def suggest_description(system: System) -> None:
    """Write what to do instead, before a refusal."""
    system.once(lambda: system.write_notice(DESCRIBE_INSTEAD), "notice")
