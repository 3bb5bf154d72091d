"""The tools of a node. Most ask the engine through a host call, and `core/kubernetes/runtime/imagefiles/node.toml`
installs them.

Start with: `systemctl.py`.
"""

PROGRAMS: dict[str, str] = {
    "node/aa-status": "apparmor:status",
    "node/apparmor_parser": "apparmor:parser",
    **dict.fromkeys(("nano", "vi", "vim"), "forwarding:main"),
    **dict.fromkeys(("less", "more"), "forwarding:pager"),
    "node/containerd": "daemons:containerd",
    "node/crictl": "crictl:main",
    "node/crictl-exec": "crictl_exec:in_container",
    "node/file-server": "forwarding:file_server",
    "node/forwarded": "forwarding:main",
    "node/init": "machine:init",
    "node/iptables": "iptables:iptables",
    "node/iptables-save": "iptables:save",
    "node/journalctl": "journalctl:main",
    "node/kubelet": "daemons:kubelet",
    "node/load-image": "load_image:main",
    "node/lsmod": "preparation:lsmod",
    "node/modprobe": "preparation:modprobe",
    "node/power": "machine:power",
    "node/service": "systemctl:service",
    "node/sudo": "sudo:main",
    "node/swapoff": "preparation:swapoff",
    "node/swapon": "preparation:swapon",
    "node/systemctl": "systemctl:main",
}
