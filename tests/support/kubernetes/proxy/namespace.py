"""A network namespace of its own with a real kernel's iptables in it, made by `unshare` and gone with its process.

A user namespace gives it root's rights there. The host's rules are never touched.
"""

import json
import shutil
import subprocess
import sys
from typing import Any

import pytest

UNSHARE = ("unshare", "--map-root-user", "--net")
NODE = "192.0.2.10"
# What runs inside begins with this: a node with one interface, and the rules that were given.
PRELUDE = """
import collections, json, socket, subprocess, sys, threading

restore, save = sys.argv[1:]

def run(*command, **more):
    done = subprocess.run(command, capture_output=True, text=True, timeout=30, **more)
    if done.returncode:
        sys.exit(f"{' '.join(command)}: {done.stderr}")
    return done.stdout

run("ip", "link", "set", "lo", "up")
run("ip", "link", "add", "eth0", "type", "veth", "peer", "name", "wire")
run("ip", "link", "set", "wire", "up")
run("ip", "link", "set", "eth0", "up")
run("ip", "addr", "add", f"{NODE}/24", "dev", "eth0")
run("ip", "route", "add", "default", "dev", "eth0")
for address in BACKENDS:
    run("ip", "addr", "add", f"{address}/32", "dev", "lo")
run(restore, input=sys.stdin.read())
saved = run(save, "-t", "nat") + run(save, "-t", "filter")

def serve(address, port, answer):
    server = socket.create_server((address, port), backlog=64)
    def loop():
        while True:
            connection, _ = server.accept()
            with connection:
                connection.sendall(answer())
    threading.Thread(target=loop, daemon=True).start()

def ask(address, port, source=None):
    with socket.create_connection((address, port), timeout=5, source_address=source and (source, 0)) as connection:
        return connection.recv(64).decode()

def refused(address, port):
    try:
        ask(address, port)
    except ConnectionRefusedError:
        return True
    return False

for address in BACKENDS:
    serve(address, 8080, address.encode)
"""


def play(program: str, rules: str, **constants: Any) -> Any:
    """What `program` prints as JSON, run in a namespace whose kernel was given `rules`; it knows `constants` by name."""
    restore, save = usable_tools()
    known = "".join(f"{name} = {value!r}\n" for name, value in {"NODE": NODE, **constants}.items())
    done = subprocess.run(
        [*UNSHARE, sys.executable, "-c", known + PRELUDE + program, restore, save],
        input=rules,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def appended(text: str) -> list[str]:
    """The rules of an `iptables-save` text, in an order of their own."""
    return sorted(line for line in text.splitlines() if line.startswith("-A "))


def usable_tools() -> tuple[str, str]:
    """The iptables whose kernel half is there: nf_tables if it is, else the older x_tables."""
    failures = []
    for flavour in ("iptables-nft", "iptables-legacy"):
        restore, save = shutil.which(f"{flavour}-restore"), shutil.which(f"{flavour}-save")
        if restore is None or save is None:
            failures.append(f"{flavour} is not installed")
            continue
        rule = "-A POSTROUTING -m statistic --mode random --probability 0.5 -m comment --comment x -j MASQUERADE"
        probe = f"*nat\n{rule}\nCOMMIT\n"
        done = subprocess.run([*UNSHARE, restore], input=probe, capture_output=True, text=True, timeout=30, check=False)
        if done.returncode == 0:
            return restore, save
        failures.append(f"{flavour}: {done.stderr.strip()}")
    pytest.fail("no usable iptables: " + "; ".join(failures))
