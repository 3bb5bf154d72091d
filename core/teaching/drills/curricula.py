"""The CKA and CKAD curricula, version 1.35: their domains, with weights in percent, and their competencies."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from core.lib.language import phrase

VERSION = "1.35"
PASS_PERCENT = 66  # of both real exams
WEIGHTS: Mapping[str, Mapping[str, int]] = {
    "cka": {"troubleshooting": 30, "architecture": 25, "networking": 20, "workloads": 15, "storage": 10},
    "ckad": {"configuration": 25, "design": 20, "deployment": 20, "networking": 20, "observability": 15},
}


class Competency(NamedTuple):
    """A skill, with its domain in each curriculum that lists it. Show `title` with `tr`."""

    title: str
    cka: str = ""
    ckad: str = ""

    @property
    def domains(self) -> dict[str, str]:
        """Its domain, by curriculum."""
        return {name: domain for name, domain in (("cka", self.cka), ("ckad", self.ckad)) if domain}


COMPETENCIES: Mapping[str, Competency] = {
    "node-troubleshooting": Competency(phrase("Repairing nodes"), cka="troubleshooting"),
    "control-plane-troubleshooting": Competency(phrase("Repairing the control plane"), cka="troubleshooting"),
    "network-troubleshooting": Competency(
        phrase("Diagnosing failed connections"), cka="troubleshooting", ckad="networking"
    ),
    "monitoring": Competency(
        phrase("Inspecting state and resource usage"), cka="troubleshooting", ckad="observability"
    ),
    "logs": Competency(phrase("Reading container logs"), cka="troubleshooting", ckad="observability"),
    "debugging": Competency(phrase("Debugging Pods"), ckad="observability"),
    "api-deprecations": Competency(phrase("Deprecated API versions"), ckad="observability"),
    "rbac": Competency(phrase("Users and RBAC"), cka="architecture", ckad="configuration"),
    "node-preparation": Competency(phrase("Preparing machines for a cluster"), cka="architecture"),
    "kubeadm": Competency(phrase("Running a cluster with kubeadm"), cka="architecture"),
    "cluster-lifecycle": Competency(phrase("Upgrades, backups and maintenance"), cka="architecture"),
    "high-availability": Competency(phrase("Replicated control planes"), cka="architecture"),
    "extension-interfaces": Competency(phrase("Runtime, network and storage plugins"), cka="architecture"),
    "crds": Competency(phrase("Custom resources and operators"), cka="architecture", ckad="configuration"),
    "helm": Competency(phrase("Helm charts and releases"), cka="architecture", ckad="deployment"),
    "kustomize": Competency(phrase("Kustomize overlays"), cka="architecture", ckad="deployment"),
    "pod-connectivity": Competency(phrase("Traffic between Pods"), cka="networking"),
    "services": Competency(phrase("Service types and endpoints"), cka="networking", ckad="networking"),
    "network-policies": Competency(phrase("Isolation with NetworkPolicies"), cka="networking", ckad="networking"),
    "ingress": Competency(phrase("Routing with Ingress"), cka="networking", ckad="networking"),
    "gateway-api": Competency(phrase("Routing with the Gateway API"), cka="networking"),
    "coredns": Competency(phrase("Name resolution with CoreDNS"), cka="networking"),
    "rollouts": Competency(phrase("Rolling updates and rollbacks"), cka="workloads", ckad="deployment"),
    "deployment-strategies": Competency(phrase("Canary and blue-green releases"), ckad="deployment"),
    "configmaps": Competency(phrase("Settings in ConfigMaps"), cka="workloads", ckad="configuration"),
    "secrets": Competency(phrase("Credentials in Secrets"), cka="workloads", ckad="configuration"),
    "autoscaling": Competency(phrase("Autoscaling workloads"), cka="workloads"),
    "probes": Competency(phrase("Probes and self-healing"), cka="workloads", ckad="observability"),
    "workload-types": Competency(phrase("Choosing a workload type"), cka="workloads", ckad="design"),
    "scheduling": Competency(phrase("Placing Pods on nodes"), cka="workloads"),
    "resources": Competency(phrase("Requests, limits and quotas"), cka="workloads", ckad="configuration"),
    "admission": Competency(phrase("Admission rules"), cka="workloads", ckad="configuration"),
    "service-accounts": Competency(phrase("Identities for workloads"), ckad="configuration"),
    "security-contexts": Competency(phrase("Privileges of containers"), ckad="configuration"),
    "images": Competency(phrase("Building container images"), ckad="design"),
    "multi-container-pods": Competency(phrase("Init containers and sidecars"), ckad="design"),
    "volumes": Competency(phrase("Volume types and access modes"), cka="storage", ckad="design"),
    "persistent-volumes": Competency(phrase("PersistentVolumes and claims"), cka="storage", ckad="design"),
    "storage-classes": Competency(phrase("StorageClasses and provisioning"), cka="storage"),
}
"""A skill that both curricula list has one key. An item that names two tools, such as Helm and Kustomize, has two."""


def curricula_of(competencies: Iterable[str]) -> set[str]:
    """Return the curricula that list any of these competencies."""
    return {name for key in competencies for name in COMPETENCIES[key].domains}
