"""The command line of docker and podman."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import NamedTuple

from core.kubernetes.runtime.images import PullError
from core.lib.kube.go.flags import FlagError, FlagSet, Syntax, UnknownFlag, declare
from core.linux.programs.options import Options
from core.linux.programs.shell.flavors import names
from core.terminal.workstation.docker.client import Client
from core.terminal.workstation.docker.commands import (
    archives,
    build,
    containers,
    images,
    inspect,
    registry,
    run,
    volumes,
)
from core.terminal.workstation.docker.errors import DockerError, not_simulated
from core.terminal.workstation.process import ClientProcess

USAGE_ERROR = 125
ARGUMENTS_MAX = 256
CONTAINER_OPERANDS = ("CONTAINER", "CONTAINER...", "NAME...")
WITHOUT_SUBCOMMANDS = names(
    "attach commit cp create diff events export import pause port rename restart search stats top unpause update wait"
)
NOT_SIMULATED = names(
    "attach builder buildx commit compose config container context cp create diff events export generate image import "
    "init kube machine manifest network node pause play plugin pod port rename restart scout search secret service "
    "stack stats swarm system top trust unpause update volume wait"
)
NOT_SIMULATED_FLAGS = names(
    "--add-host --build-context --builder --cache-from --cache-to --cap-add --cap-drop --compress --cpus --detach --device "
    "--dns --env --expose --filter --force-rm --format --gpus --health-cmd --iidfile --init --ipc --label --layers --link "
    "--log-driver --memory --mount --net --network --no-trunc --output --pid --platform --privileged --provenance --pull "
    "--restart --sbom --security-opt --signal --since --squash --ssh --time --timestamps --tmpfs --ulimit --user --volumes "
    "--volumes-from --workdir -a -d -e -f -l -m -o -s -u -v -w"
)
"""Flags that some real subcommand has. Any other is reported as a typo."""


class Command(NamedTuple):
    """A subcommand. `operands` is their synopsis, from which their number follows. `flags` is as for `declare`."""

    function: Callable[[Client, Options], Awaitable[int | None]]
    summary: str
    operands: str = ""
    flags: str = ""


async def _version(client: Client, options: Options) -> None:
    version = "podman version 5.4.2" if client.is_podman else "Docker version 28.1.1"
    await client.print(f"{version} (simulated by cluster-viz)")


async def _info(client: Client, options: Options) -> None:
    statuses = [each.status for each in list(client.host.kernel.containers.values())]
    running = statuses.count(None)
    image_ids = {each.manifest.id for each in await client.images()}
    await _version(client, options)
    await client.print(
        f" Containers: {len(statuses)}",
        f"  Running: {running}",
        f"  Stopped: {len(statuses) - running}",
        f" Images: {len(image_ids)}",
    )


BUILD_FLAGS = (
    "tag/t=NAME file/f=PATH build-arg=VALUE target=STAGE label=VALUE secret=SECRET platform=NAME progress=TYPE "
    "no-cache pull push load rm quiet/q"
)
RUN_FLAGS = (
    "detach/d interactive/i tty/t rm name=NAME env/e=VALUE env-file=PATH publish/p=PORTS publish-all/P volume/v=PATHS "
    "user/u=USER workdir/w=PATH entrypoint=COMMAND hostname/h=NAME read-only"
)
COMMANDS = {
    "build": Command(build.build, "Build an image from a Dockerfile", "PATH", BUILD_FLAGS),
    "images": Command(
        images.list_images,
        "List images",
        "[REPOSITORY]",
        "all/a digests filter/f=FILTER format=TEMPLATE no-trunc quiet/q",
    ),
    "history": Command(images.history, "Show the history of an image", "IMAGE", "format=TEMPLATE no-trunc quiet/q"),
    "inspect": Command(
        inspect.inspect, "Show the details of images or containers", "NAME...", "format/f=TEMPLATE type=TYPE"
    ),
    "tag": Command(images.tag, "Give an image another name", "SOURCE TARGET"),
    "rmi": Command(images.remove, "Remove images", "IMAGE...", "force/f"),
    "push": Command(
        registry.push, "Upload an image to a registry", "IMAGE [DESTINATION]", "all-tags/a quiet/q tls-verify"
    ),
    "pull": Command(registry.pull, "Download an image from a registry", "IMAGE", "platform=NAME quiet/q tls-verify"),
    "login": Command(
        registry.login,
        "Authenticate to a registry",
        "[SERVER]",
        "username/u=NAME password/p=PASSWORD password-stdin tls-verify",
    ),
    "logout": Command(registry.logout, "Log out from a registry", "[SERVER]"),
    "save": Command(archives.save, "Save images to a tar archive", "IMAGE...", "output/o=PATH format=FORMAT"),
    "load": Command(archives.load, "Load images from a tar archive", "", "input/i=PATH quiet/q"),
    "run": Command(run.run, "Create and run a container", "IMAGE [COMMAND...]", RUN_FLAGS),
    "ps": Command(containers.list_containers, "List containers", "", "all/a latest/l format=TEMPLATE quiet/q"),
    "logs": Command(containers.logs, "Show the output of a container", "CONTAINER", "follow/f tail/n=INT"),
    "exec": Command(
        containers.execute, "Run a command in a running container", "CONTAINER COMMAND...", "interactive/i tty/t"
    ),
    "start": Command(containers.start, "Start stopped containers", "CONTAINER..."),
    "stop": Command(containers.stop, "Stop containers", "CONTAINER...", "timeout/t=INT32"),
    "kill": Command(containers.kill, "Kill containers", "CONTAINER..."),
    "rm": Command(containers.remove, "Remove containers", "CONTAINER...", "force/f"),
    "image inspect": Command(inspect.inspect_image, "Show the details of images", "IMAGE...", "format/f=TEMPLATE"),
    "image prune": Command(images.prune_images, "Remove images that have no tag", "", "all/a force/f"),
    "container prune": Command(containers.prune, "Remove stopped containers", "", "force/f"),
    "builder prune": Command(images.prune_cache, "Remove the build cache", "", "all/a force/f"),
    "system prune": Command(
        images.prune_system, "Remove stopped containers, unused images and the build cache", "", "all/a force/f"
    ),
    "volume create": Command(volumes.create, "Create a volume", "VOLUME"),
    "volume ls": Command(volumes.list_volumes, "List volumes", "", "format=TEMPLATE quiet/q"),
    "volume rm": Command(volumes.remove, "Remove volumes", "VOLUME...", "force/f"),
    "info": Command(_info, "Count the containers and images"),
    "version": Command(_version, "Show the version"),
}
ALIASES = {
    **{f"image {name}": name for name in names("build history load pull push save tag")},
    **{f"container {name}": name for name in names("exec inspect kill logs ps rm run start stop")},
    **dict.fromkeys(("image ls", "image list"), "images"),
    **dict.fromkeys(("image rm", "image remove"), "rmi"),
    **dict.fromkeys(("container ls", "container list"), "ps"),
    **dict.fromkeys(("buildx build", "builder build"), "build"),
    **dict.fromkeys(("--version", "-v"), "version"),
}


async def docker(process: ClientProcess) -> int:
    """Run docker or podman."""
    words = list(process.args)
    if found := find_command(words):
        written, command, arguments = found
        return await run_command(process, f"{process.name} {written}", command, arguments)
    if words in ([], ["image"], ["container"]) or not {"help", "--help", "-h"}.isdisjoint(words[:2]):
        await process.write(overview(process.name, COMMANDS).encode())
        return 0
    if words[0] in NOT_SIMULATED:
        subcommand = words[:1] if words[0] in WITHOUT_SUBCOMMANDS else words[:2]
        message = str(not_simulated(" ".join([process.name, *subcommand])))
        message += await containers.node_hint(Client(process), words)
    else:
        message = f"{process.name}: unknown command: {process.name} {words[0]}"
    await process.write_error(f"{message}\n\nRun '{process.name} --help' for more information\n".encode())
    return 1


def find_command(words: Sequence[str]) -> tuple[str, Command, Sequence[str]] | None:
    """Return a subcommand's name as it is written, the subcommand and its arguments, or None."""
    for length in (2, 1):
        written = " ".join(words[:length])
        if command := COMMANDS.get(ALIASES.get(written, written)):
            return written, command, words[length:]
    return None


def overview(program: str, commands: Mapping[str, Command]) -> str:
    """Return the help text that lists subcommands."""
    lines = "".join(f"  {name:18}{command.summary}\n" for name, command in commands.items())
    return f"Usage:  {program} COMMAND\n\nThe simulator has these commands:\n{lines}"


async def run_command(process: ClientProcess, title: str, command: Command, arguments: Sequence[str]) -> int:
    """Run a subcommand, and report its error."""
    client = Client(process)
    try:
        options = parse_options(title, command, arguments)
        if "help" in options:
            await client.print(_usage(title, command))
            return 0
        return await command.function(client, options) or 0
    except (DockerError, PullError) as error:
        hint = await containers.node_hint(client, arguments) if command.operands in CONTAINER_OPERANDS else ""
        await client.warn(f"{error}{hint}")
        return error.status if isinstance(error, DockerError) else 1


def parse_options(title: str, command: Command, arguments: Sequence[str]) -> Options:
    """Return the flags and operands of a subcommand. Raises DockerError."""
    if len(arguments) > ARGUMENTS_MAX:
        raise not_simulated(f"a command with more than {ARGUMENTS_MAX} arguments")
    syntax = Syntax.CLI if "COMMAND" in command.operands else Syntax.PFLAG  # a container's command keeps its flags
    flags = FlagSet(syntax, declare(f"{command.flags} help"))
    try:
        parsed = flags.parse(arguments)
    except FlagError as error:
        if isinstance(error, UnknownFlag) and error.word.partition("=")[0] in NOT_SIMULATED_FLAGS:
            raise not_simulated(f"the option {error.word} of {title}") from None
        message = f"unknown flag: {error.word}" if isinstance(error, UnknownFlag) else error
        raise DockerError(f"{message}\n\n{_usage(title, command)}", USAGE_ERROR) from None
    options, operands = Options(flags.in_effect(parsed), parsed.operands), command.operands.split()
    least = sum(not each.startswith("[") for each in operands)
    most = ARGUMENTS_MAX if "..." in command.operands else len(operands)
    if "help" not in options and not least <= len(options.operands) <= most:
        bound, number = ("at least ", least) if len(options.operands) < least else ("at most ", most)
        expected = f"{bound * (least != most)}{number} argument{'s' * (number != 1)}"
        raise DockerError(f"'{title}' requires {expected}\n\nUsage:  {title} [OPTIONS] {command.operands}")
    return options


def _usage(title: str, command: Command) -> str:
    flags = declare(f"{command.flags} help").items()
    lines = "".join(f"\n  {f'-{flag.short},' if flag.short else '   '} --{name}" for name, flag in flags)
    return (
        f"Usage:  {title} [OPTIONS] {command.operands}\n\n{command.summary}\n\nThe simulator has these options:{lines}"
    )
