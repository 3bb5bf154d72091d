"""Servers and clients that share passwords in different ways, and the commands that show whether they work."""

import shlex
from urllib.parse import quote

import yaml

from tests.support.confidential.planting import Command, applied, base64

PODS = """
cache: {image: "redis:7", args: [--requirepass, $(word)]}
weak: {image: "redis:7", args: [--requirepass, admin]}
db:
  image: "postgres:17"
  args: [postgres, -c, max_connections=50]
  env: [{name: POSTGRES_PASSWORD, value: $(symbols)}, {name: POSTGRES_DB, value: ledgerbook}]
plain: {image: "redis:7", args: [--requirepass, PULL]}
"""
PROBES = {
    "kubectl exec cache -- sh -c 'P=${CACHE##*:}; redis-cli -a ${P%@*} ping'": "PONG",
    "kubectl exec cache -- sh -c 'redis-cli -a $(echo $ENCODED | base64 -d) ping'": "PONG",
    "kubectl exec cache -- sh -c 'redis-cli -a $token ping || true'": "WRONGPASS",
    "kubectl exec cache -- sh -c 'redis-cli -h weak -a $password ping'": "PONG",
    "kubectl exec cache -- sh -c 'P=${PLAIN##*:}; redis-cli -h ${P#*@} -a ${P%@*} ping'": "PONG",
    """kubectl exec db -- sh -c 'psql "$url" || true'""": "the login succeeded",
    """kubectl exec db -- sh -c 'PGPASSWORD=$symbols psql -h $host -p $port -U $user || true'""": "the login succeeded",
}
"""Each command, with a part of its output."""


def application(values: dict[str, str]) -> list[Command]:
    """No Secret has the password of the server `plain`."""
    data = {name: values[name] for name in ("word", "token", "symbols")}
    data |= {"user": "postgres", "password": "admin", "host": "db.default.svc.cluster.local", "port": "5432"}
    data["url"] = f"postgres://postgres:{quote(values['symbols'], safe='')}@db:5432/ledgerbook?sslmode=disable"
    literals = " ".join(shlex.quote(f"--from-literal={key}={value}") for key, value in data.items())
    containers = yaml.safe_load(PODS.replace("PULL", values["pull"]))
    variables = {
        "CACHE": f"redis://default:{values['word']}@cache",
        "ENCODED": base64(values["word"]),
        "PLAIN": f"redis://default:{values['pull']}@plain",
    }
    containers["cache"]["env"] = [{"name": name, "value": value} for name, value in variables.items()]
    commands = [f"kubectl create secret generic login {literals}"]
    for name, container in containers.items():
        spec = {"containers": [{"name": name, "envFrom": [{"secretRef": {"name": "login"}}], **container}]}
        metadata = {"name": name, "labels": {"app": name}}
        commands.append(applied({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}))
        commands.append(f"kubectl expose pod {name} --port={5432 if name == 'db' else 6379}")
    commands.append("kubectl wait --for=condition=Ready pod --all --timeout=120s; sleep 15")
    return [*map(Command, commands)]
