"""The hostname of a Pod, and the /etc/hosts and /etc/resolv.conf that the kubelet writes for it."""

from collections.abc import Sequence

from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import NODE_RESOLV_CONF
from core.linux.network.addresses import CLUSTER_DNS
from core.linux.network.dns import DOMAIN, NDOTS, search_domains

LABEL_MAX, NAMESERVERS_MAX = 63, 3
LOCAL_HOSTS = (
    "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::0\tip6-localnet\n"
    "fe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n"
)


def hostname_of(pod: Obj, domain: str = DOMAIN) -> str:
    """Return the hostname that the Pod's processes see."""
    spec = pod["spec"]
    if spec.get("hostNetwork"):
        return str(spec.get("nodeName", ""))
    short, full = _names(pod, domain)
    return full if full and spec.get("setHostnameAsFQDN") else short


def hosts_file(pod: Obj, address: str, domain: str = DOMAIN) -> str:
    """Return /etc/hosts for a Pod that has the IP `address`."""
    spec = pod["spec"]
    if spec.get("hostNetwork"):
        text = f"# Kubernetes-managed hosts file (host network).\n{LOCAL_HOSTS}{address}\t{hostname_of(pod)}\n"
    else:
        short, full = _names(pod, domain)
        own = "\t".join(filter(None, (address, full, short)))
        text = f"# Kubernetes-managed hosts file.\n{LOCAL_HOSTS}{own}\n"
    if aliases := spec.get("hostAliases"):
        lines = ("\t".join((each.get("ip", ""), *(each.get("hostnames") or ()))) + "\n" for each in aliases)
        text += "\n# Entries added by HostAliases.\n" + "".join(lines)
    return text


def resolv_conf(
    pod: Obj, cluster_dns: Sequence[str] = (CLUSTER_DNS,), domain: str = DOMAIN, of_node: str = NODE_RESOLV_CONF
) -> str:
    """Return /etc/resolv.conf, from the Pod's `dnsPolicy` and `dnsConfig`, and from the kubelet's settings.

    A kubelet with an empty `clusterDNS` falls back to the policy Default. `of_node` is the file in its `resolvConf`.
    """
    spec = pod["spec"]
    policy, config = spec.get("dnsPolicy") or "ClusterFirst", spec.get("dnsConfig") or {}
    servers, searches, options = _parsed("" if policy == "None" else of_node)
    if is_cluster_first(pod) and cluster_dns:
        servers, options = list(cluster_dns), {"ndots": str(NDOTS)}
        searches[:0] = search_domains(pod["metadata"]["namespace"], domain) if domain else ()
    servers = list(dict.fromkeys([*servers, *(config.get("nameservers") or ())]))[:NAMESERVERS_MAX]
    searches = list(dict.fromkeys([*searches, *(config.get("searches") or ())]))
    options |= {each.get("name", ""): each.get("value") for each in config.get("options") or ()}
    lines = [f"search {' '.join(searches)}"] if searches else []
    lines += (f"nameserver {server}" for server in servers)
    if options:
        lines.append("options " + " ".join(f"{name}:{value}" if value else name for name, value in options.items()))
    return "".join(f"{line}\n" for line in lines)


def is_cluster_first(pod: Obj) -> bool:
    """Return whether a Pod gets the cluster's name server and search domains."""
    policy = pod["spec"].get("dnsPolicy") or "ClusterFirst"
    return policy == "ClusterFirstWithHostNet" or (policy == "ClusterFirst" and not pod["spec"].get("hostNetwork"))


def _parsed(text: str) -> tuple[list[str], list[str], dict[str, str | None]]:
    """Return the name servers, the search domains and the options of a resolv.conf."""
    servers: list[str] = []
    searches: list[str] = []
    options: dict[str, str | None] = {}
    for keyword, *words in filter(None, map(str.split, text.splitlines())):
        if keyword == "nameserver":
            servers += words[:1]
        elif keyword == "search":
            searches = [word.removesuffix(".") for word in words if word != "."]
        elif keyword == "options":
            options.update(word.partition(":")[::2] for word in words)
    return servers, searches, options


def _names(pod: Obj, domain: str) -> tuple[str, str]:
    """Return the short name, and the fully qualified one if the Pod has a subdomain."""
    spec, meta = pod["spec"], pod["metadata"]
    if spec.get("hostnameOverride"):
        return spec["hostnameOverride"], ""
    short = (spec.get("hostname") or meta["name"])[:LABEL_MAX].rstrip("-.")
    return short, f"{short}.{spec['subdomain']}.{meta['namespace']}.svc.{domain}" if spec.get("subdomain") else ""
