"""OpenSSL's commands for keys, requests, certificates and passwords, and Apache's htpasswd.

The files are real, and other tools can read them. Keys follow from the simulation's seed, so they protect nothing.

Start with: `main.py`.
"""

PROGRAMS: dict[str, str] = {
    "htpasswd": "htpasswd:main",
    "node/openssl": "main:main",
    "openssl": "main:main",
}
