"""`kubeadm`: finds the subcommand, parses its flags, and reports its errors."""

import json
from collections.abc import Callable
from typing import NamedTuple

from core.lib.kube.go.flags import FlagError, FlagSet, Syntax, UnknownFlag, declare
from core.lib.kubeadm import documents, packages, paths
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import to_text
from core.linux.programs.kubeadm import (
    certs,
    certs_phase,
    init,
    join,
    node,
    reconfigure,
    reset,
    shared_certs,
    tokens,
    upgrade,
    user_kubeconfig,
)
from core.linux.programs.kubeadm.node import KubeadmError
from core.linux.programs.manual.typos import is_typo
from core.linux.programs.options import Options
from core.linux.programs.tool import NOT_FOUND

NOT_INSTALLED = "kubeadm is installed only on the nodes of a cluster that has the kubeadm layout"


class Command(NamedTuple):
    """A subcommand. A flag is `name`, or `name=VALUE` if it takes one; `name/n` has the short form `-n`."""

    run: Callable[[System, Options], None]
    about: str
    flags: str = ""
    operands: str = ""


def version(system: System, options: Options) -> None:
    """Print the installed version of kubeadm."""
    installed = node.version_of(system, "kubeadm")
    info = {"major": str(installed.major), "minor": str(installed.minor), "gitVersion": str(installed)}
    info |= {"goVersion": "none: this is cluster-viz", "platform": "linux/amd64"}
    fields = ", ".join(f'{name[0].upper()}{name[1:]}:"{value}"' for name, value in info.items())
    formats = {
        "": f"kubeadm version: &version.Info{{{fields}}}",
        "short": str(installed),
        "json": json.dumps({"clientVersion": info}, indent=2),
        "yaml": documents.dump({"clientVersion": info}),
    }
    if options.get("output") not in formats:
        raise KubeadmError(f"invalid output format: {options.get('output')}")
    node.say(system, formats[options.get("output")])


IGNORE, UPGRADE = "ignore-preflight-errors=CHECKS", "certificate-renewal=BOOL etcd-upgrade=BOOL"
COMMANDS = {
    "certs certificate-key": Command(shared_certs.print_key, "Generate a key for --certificate-key"),
    "certs check-expiration": Command(certs.check_expiration, "Show when the certificates expire"),
    "certs renew": Command(certs.renew, "Renew one certificate, or all", "config=FILE", "NAME|all"),
    "init": Command(
        init.init,
        "Create a cluster with this machine as its first control plane node",
        "control-plane-endpoint=HOST:PORT pod-network-cidr=CIDR upload-certs certificate-key=KEY token=TOKEN "
        "kubernetes-version=VERSION apiserver-advertise-address=IP apiserver-cert-extra-sans=NAMES "
        f"config=FILE {IGNORE}",
    ),
    "init phase certs": Command(
        certs_phase.generate,
        "Generate missing certificates",
        "config=FILE apiserver-advertise-address=IP apiserver-cert-extra-sans=NAMES",
        "NAME|all",
    ),
    "init phase control-plane": Command(
        reconfigure.control_plane, "Write static Pod manifests", "config=FILE", "NAME|all"
    ),
    "init phase kubeconfig": Command(certs.generate_kubeconfigs, "Generate missing kubeconfigs", operands="NAME|all"),
    "init phase upload-certs": Command(
        shared_certs.upload, "Share the certificate authorities in a Secret", "upload-certs certificate-key=KEY"
    ),
    "init phase upload-config kubeadm": Command(
        reconfigure.upload_config, "Store the ClusterConfiguration", "config=FILE"
    ),
    "join": Command(
        join.join,
        "Add this machine to the cluster",
        "token=TOKEN discovery-token-ca-cert-hash=HASH discovery-token-unsafe-skip-ca-verification "
        f"control-plane certificate-key=KEY {IGNORE}",
        "HOST:PORT",
    ),
    "kubeconfig user": Command(
        user_kubeconfig.print_kubeconfig,
        "Print a kubeconfig for a user or a kubelet",
        "client-name=NAME org=GROUPS validity-period=DURATION config=FILE",
    ),
    "reset": Command(reset.reset, "Undo what init or join did to this machine", "force/f"),
    "token create": Command(
        tokens.create,
        "Create a bootstrap token",
        "ttl=DURATION description=TEXT print-join-command certificate-key=KEY kubeconfig=FILE",
        "[TOKEN]",
    ),
    "token delete": Command(tokens.delete, "Delete bootstrap tokens", "kubeconfig=FILE", "TOKEN..."),
    "token generate": Command(tokens.generate, "Print a random token without creating it"),
    "token list": Command(tokens.list_tokens, "List the bootstrap tokens", "kubeconfig=FILE"),
    "upgrade apply": Command(
        upgrade.apply, "Upgrade the first control plane node", f"yes/y force/f {UPGRADE}", "VERSION"
    ),
    "upgrade node": Command(upgrade.upgrade_node, "Upgrade any other node", UPGRADE),
    "upgrade plan": Command(upgrade.plan, "Show the versions that you can upgrade to", operands="[VERSION]"),
    "version": Command(version, "Print the version of kubeadm", "output/o=FORMAT"),
}
NOT_SIMULATED = ("alpha", "completion", "config", "init phase", "certs generate-csr", "upgrade diff")


def main(system: System) -> int:
    """Run a subcommand."""
    try:
        if "kubeadm" not in packages.installed(node.read(system, paths.DPKG_STATUS)):
            node.notice(system, NOT_INSTALLED)
            return NOT_FOUND
        _run(system, [to_text(word) for word in system.argv[1:] if word not in ("help", "--help", "-h")])
    except KubeadmError as error:
        node.say(system, f"error: {error}", fd=2)
        return 1
    return 0


def _run(system: System, words: list[str]) -> None:
    wants_help = len(words) < len(system.argv) - 1 or not words
    group = [name for name in COMMANDS if name.split()[: len(words)] == words]
    name = command_of(words)
    if name and wants_help:
        node.say(system, COMMANDS[name].about, "", "Usage:", *(f"  {_synopsis(each)}" for each in group or [name]))
    elif name:
        COMMANDS[name].run(system, _options(system, name, words[len(name.split()) :]))
    elif group:
        rows = [(f"  kubeadm {each}", COMMANDS[each].about) for each in group]
        node.say(system, "Commands that cluster-viz simulates:", *node.table(rows))
        if not wants_help:
            raise KubeadmError("subcommand is required")
    elif words[0] in NOT_SIMULATED or " ".join(words[:2]) in NOT_SIMULATED:
        system.not_simulated(f"kubeadm {' '.join(words[:3])}")
    else:
        known = int(any(each.startswith(f"{words[0]} ") for each in COMMANDS))
        raise KubeadmError(f'unknown command "{words[known]}" for "{" ".join(["kubeadm", *words[:known]])}"')


def command_of(words: list[str]) -> str:
    """Return the subcommand that the words start with, or nothing. `init phase` does not stand for `init`."""
    names = [name for name in COMMANDS if words[: len(name.split())] == name.split()]
    is_phase = words[:2] == ["init", "phase"]
    return next((name for name in names if not (is_phase and name == "init")), "")


def flags_of(name: str) -> FlagSet:
    """Return the flags of a subcommand."""
    return FlagSet(Syntax.PFLAG, declare(COMMANDS[name].flags), allows_underscores=True)


def _options(system: System, name: str, words: list[str]) -> Options:
    """Parse the flags of a subcommand. Each is returned under its long name."""
    command = COMMANDS[name]
    flags = flags_of(name)
    try:
        parsed = flags.parse(words)
    except UnknownFlag as error:
        if is_typo(error.word, flags.flags):
            raise KubeadmError(str(error)) from None
        system.not_simulated(f"the option {error.word} of kubeadm")
    except FlagError as error:
        raise KubeadmError(str(error)) from None
    options = Options(flags.in_effect(parsed), parsed.operands)
    if options.operands[:1] == ["phase"]:
        system.not_simulated(f"kubeadm {name} phase")
    allowed = len(options.operands) if command.operands.endswith("...") else int(bool(command.operands))
    if len(options.operands) > allowed:
        raise KubeadmError(f'unknown command "{options.operands[allowed]}" for "kubeadm {name}"')
    return options


def _synopsis(name: str) -> str:
    flags = []
    for flag in COMMANDS[name].flags.split():
        spelling, equals, value = flag.partition("=")
        flags.append(f"[--{spelling.replace('/', '|-')}{equals}{value}]")
    return " ".join(filter(None, ("kubeadm", name, COMMANDS[name].operands, *flags)))
