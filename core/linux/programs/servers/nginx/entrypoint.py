"""The entry point of the nginx image: fills in templates, runs the scripts in /docker-entrypoint.d, and starts nginx."""

import re
from collections.abc import Sequence

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import EXECUTE, WRITE
from core.linux.kernel.limits import STRING_MAX
from core.linux.programs.patterns import EXTENDED, PatternError, compile_pattern
from core.linux.programs.servers.entrypoints import execute, refuse

SCRIPTS, ENVSUBST = "/docker-entrypoint.d", "20-envsubst-on-templates.sh"
REFERENCE = re.compile(r"\$(?:\{(\w+)\}|(\w+))", re.ASCII)
FILES_MAX = 64


def main(system: System) -> None:
    """Prepare the configuration if the command is nginx, and execute the command."""
    command = system.argv[1:]
    if not command:
        system.exit(0)
    if command[0] in ("nginx", "nginx-debug"):
        _fill_templates(system)
        for name in _names(system, SCRIPTS):
            _run_script(system, f"{SCRIPTS}/{name}")
        _say(system, system.argv[0], "Configuration complete; ready for start up")
    execute(system, command)


def _names(system: System, directory: str) -> Sequence[str]:
    try:
        return [name for name in system.listdir(directory) if not name.startswith(".")][:FILES_MAX]
    except SystemCallError:
        return []


def _run_script(system: System, path: str) -> None:
    if path.endswith(".envsh"):
        system.not_simulated(f"sourcing {path}")
    if not path.endswith(".sh") or not system.access(path, EXECUTE):
        _say(system, system.argv[0], f"Ignoring {path}{', not executable' * path.endswith('.sh')}")
        return
    _say(system, system.argv[0], f"Launching {path}")
    if status := system.run(["/bin/sh", "-c", '"$0"', path]):
        system.exit(status)


def _fill_templates(system: System) -> None:
    """Only variables that are set are replaced, so nginx's own stay."""
    source = system.env.get("NGINX_ENVSUBST_TEMPLATE_DIR") or "/etc/nginx/templates"
    suffix = system.env.get("NGINX_ENVSUBST_TEMPLATE_SUFFIX") or ".template"
    target = system.env.get("NGINX_ENVSUBST_OUTPUT_DIR") or "/etc/nginx/conf.d"
    if not (names := [name for name in _names(system, source) if name.endswith(suffix)]):
        return
    if not system.access(target, WRITE):
        _say(system, ENVSUBST, f"ERROR: {source} exists, but {target} is not writable")
        return
    try:
        wanted = compile_pattern(system, system.env.get("NGINX_ENVSUBST_FILTER", ""), EXTENDED)
        env = {name: value for name, value in system.env.items() if wanted.search(name, 0)}
        for name in names:
            output, template = f"{target}/{name.removesuffix(suffix)}", system.read_file(f"{source}/{name}")
            _say(system, ENVSUBST, f"Running envsubst on {source}/{name} to {output}")
            system.work(template.count("$") // 8)
            if sum(len(env.get(braced or plain, "")) for braced, plain in REFERENCE.findall(template)) > STRING_MAX:
                system.not_simulated(f"a template that expands to more than {STRING_MAX >> 20} MiB")
            system.write_file(output, REFERENCE.sub(lambda found: env.get(found[1] or found[2], found[0]), template))
    except (PatternError, SystemCallError) as error:
        refuse(system, f"{ENVSUBST}: {error}")


def _say(system: System, script: str, message: str) -> None:
    if not system.env.get("NGINX_ENTRYPOINT_QUIET_LOGS"):
        system.print(f"{script}: {message}")
