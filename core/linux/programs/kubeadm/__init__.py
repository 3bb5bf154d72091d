"""kubeadm, and APT, which its procedures use on a node. `core.lib.kubeadm` has the rules and files.

Start with: `main.py`.
"""

PROGRAMS: dict[str, str] = {
    "node/apt-cache": "apt:apt_cache",
    "node/apt-get": "apt:apt_get",
    "node/apt-mark": "apt:apt_mark",
    "node/dpkg": "dpkg:main",
    "node/kubeadm": "main:main",
}
