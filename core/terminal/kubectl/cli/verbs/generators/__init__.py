"""Generates the manifests of `kubectl create KIND`, `run` and `expose`.

A generator takes the name and the invocation, and returns an object. Its fields match kubectl's, including the empty
ones that Go writes, such as `status: {}`. Reference: kubectl `pkg/cmd/{create,run,expose}`.
Start with: `workloads.py`.
"""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from core.lib.kube.objects import Obj
from core.terminal.kubectl.cli.invocation import Invocation
from core.terminal.kubectl.cli.verbs.generators import access, configuration, network, policy, workloads


class Generator(NamedTuple):
    """`flags` are those that `make` reads. `failure` is what kubectl prints before an error of the API server."""

    make: Callable[[str, Invocation], Obj]
    flags: str = ""
    failure: str = ""


SOURCES = "from-literal from-file from-env-file"
RULES, SUBJECTS = "verb resource resource-name", "user group serviceaccount"
SERVICES = {"ClusterIP": "clusterip", "NodePort": "node-port", "LoadBalancer": "", "ExternalName": "external-name"}
GENERATORS = {
    # the words after `create`
    "deployment": Generator(workloads.deployment, "image replicas port", "failed to create deployment: "),
    "job": Generator(workloads.job, "image from", "failed to create job: "),
    "cronjob": Generator(workloads.cronjob, "image schedule restart", "failed to create cronjob: "),
    "configmap": Generator(configuration.configmap, SOURCES, "failed to create configmap: "),
    "secret generic": Generator(configuration.generic_secret, f"{SOURCES} type", "failed to create secret "),
    "secret tls": Generator(configuration.tls_secret, "cert key", "failed to create secret "),
    "secret docker-registry": Generator(
        configuration.registry_secret,
        "docker-server docker-username docker-password docker-email",
        "failed to create secret ",
    ),
    "namespace": Generator(policy.namespace),
    "quota": Generator(policy.quota, "hard scopes", "failed to create quota: "),
    "poddisruptionbudget": Generator(
        policy.disruption_budget, "selector min-available max-unavailable", "failed to create poddisruptionbudgets: "
    ),
    "priorityclass": Generator(
        policy.priority_class, "value description global-default preemption-policy", "failed to create priorityclass: "
    ),
    "serviceaccount": Generator(access.service_account, "", "failed to create serviceaccount: "),
    "role": Generator(partial(access.role, "roles"), RULES),
    "clusterrole": Generator(partial(access.role, "clusterroles"), f"{RULES} non-resource-url"),
    "rolebinding": Generator(
        partial(access.binding, "rolebindings"), f"{SUBJECTS} role clusterrole", "failed to create rolebinding: "
    ),
    "clusterrolebinding": Generator(
        partial(access.binding, "clusterrolebindings"),
        f"{SUBJECTS} clusterrole",
        "failed to create clusterrolebinding: ",
    ),
    "ingress": Generator(network.ingress, "rule class default-backend annotation", "failed to create ingress: "),
    **{
        f"service {kind.lower()}": Generator(
            partial(network.service, kind), f"tcp {flags}", f"failed to create {kind} service: "
        )
        for kind, flags in SERVICES.items()
    },
}
