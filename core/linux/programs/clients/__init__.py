"""Network clients.

Start with: `wget.py`.
"""

PROGRAMS: dict[str, str] = {
    "ab": "ab:main",
    "curl": "curl:main",
    "client/repeat": "repeat:main",
    "dig": "dig:main",
    "getent": "getent:main",
    "git": "git:main",
    "hey": "hey:main",
    "host": "nslookup:host",
    "ifconfig": "interfaces:ifconfig",
    "ip": "interfaces:ip",
    "kubectl": "kubectl:main",
    "kubectl/proxy": "kubectl:proxy_connection",
    "nc": "nc:main",
    "nc/connection": "nc:serve",
    "netcat": "nc:main",
    "netstat": "netstat:netstat",
    "nslookup": "nslookup:nslookup",
    "ping": "ping:main",
    "route": "interfaces:route",
    "ss": "netstat:ss",
    "telnet": "nc:telnet",
    "wget": "wget:main",
    "wget/gnu": "gnu_wget:main",
}
