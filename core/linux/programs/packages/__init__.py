"""APT and apk in containers, on nodes and on the workstation. They install only simulated programs, and use no network.

Start with: `packages.toml`.
"""

PROGRAMS: dict[str, str] = {
    "apk": "apk:main",
    "apt": "apt:main",
    "apt-get": "apt:main",
}
