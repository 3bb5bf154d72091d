"""CoreDNS: reads a Corefile, and answers DNS questions with the plugins that it names.

The plugin `kubernetes` gets its records from the engine (`core.linux.network.dns`).

Start with: `main.py`.
"""

PROGRAMS: dict[str, str] = {
    "coredns": "main:main",
    "coredns/query": "plugins:connection",
    "coredns/health": "main:health_connection",
}
