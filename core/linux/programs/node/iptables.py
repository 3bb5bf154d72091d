"""iptables-save and iptables, which show the rules that kube-proxy has written. They cannot change them."""

import re
from collections import Counter

from core.linux.kernel.calls import System
from core.linux.programs.options import fail, parse

BUILT_IN = {"filter": ("INPUT", "FORWARD", "OUTPUT"), "nat": ("PREROUTING", "INPUT", "OUTPUT", "POSTROUTING")}
LONG = {"table": "t:", "list-rules": "S", "list": "L", "numeric": "n", "line-numbers": "line-numbers"}
NO_CHAIN = "No chain/target/match by that name."
ANYWHERE = "0.0.0.0/0"


def save(system: System) -> int:
    """Print the rules of all tables, or of one."""
    wanted = parse(system, "t:", {"table": "t:"}).get("t")
    for name, lines in _tables(system).items():
        if wanted in ("", name):
            system.print("\n".join([f"*{name}", *lines, "COMMIT"]))
    return 0


def iptables(system: System) -> int:
    """List the rules of a table or a chain, with `-S` or `-L`. Addresses are always numeric."""
    options = parse(system, "t:SLn", LONG)
    if "S" not in options and "L" not in options:
        system.not_simulated("iptables without -L or -S")
    if (table := options.get("t", "filter")) not in BUILT_IN:
        system.not_simulated(f"the table {table}")
    lines = _tables(system).get(table, [])
    chains = list(dict.fromkeys([*BUILT_IN[table], *(line[1:].split()[0] for line in lines if line.startswith(":"))]))
    if options.operands and options.operands[0] not in chains:
        fail(system, NO_CHAIN)
    rules: dict[str, list[str]] = {chain: [] for chain in options.operands[:1] or chains}
    for line in lines:
        if line.startswith("-A "):
            rules.get(line.split(" ", 2)[1], []).append(line)
    system.work(len(lines) // 4)
    if "S" in options:
        heads = (f"-P {chain} ACCEPT" if chain in BUILT_IN[table] else f"-N {chain}" for chain in rules)
        system.print("\n".join([*heads, *(rule for each in rules.values() for rule in each)]))
        return 0
    targets = Counter(_option(line, "-j") for line in lines)
    blocks = []
    for chain, own in rules.items():
        about = "policy ACCEPT" if chain in BUILT_IN[table] else f"{targets[chain]} references"
        rows = ["target     prot opt source               destination", *map(_row, own)]
        if "line-numbers" in options:
            rows = [f"{number or 'num':<5}{row}" for number, row in enumerate(rows)]
        blocks.append("\n".join([f"Chain {chain} ({about})", *rows]))
    system.print("\n\n".join(blocks))
    return 0


def _tables(system: System) -> dict[str, list[str]]:
    tables = (
        text.partition("\nCOMMIT")[0].split("\n") for text in f"\n{system.host_call('machine/rules')}".split("\n*")
    )
    return {name: lines for name, *lines in tables if lines and name}


def _option(rule: str, name: str) -> str:
    found = re.search(rf" (! )?{name} (\S+)", rule)
    return "!" * bool(found[1]) + found[2] if found else ""


def _row(rule: str) -> str:
    """The matches that have no column keep the form of `iptables-save`."""
    source, destination = (_option(rule, name).removesuffix("/32") or ANYWHERE for name in ("-s", "-d"))
    rest = re.sub(r'-m comment --comment (?:"([^"]*)"|(\S+))', r"/* \1\2 */", rule)
    rest = re.sub(r"^-A \S+| (! )?-[jpsd] \S+", "", rest).replace("-m tcp --dport ", "tcp dpt:")
    rest = rest.replace("-m udp --dport ", "udp dpt:").replace("-m tcp --to-destination ", "tcp to:")
    return f"{_option(rule, '-j'):10} {_option(rule, '-p') or 'all':4} --  {source:20} {destination:20}{rest}".rstrip()
