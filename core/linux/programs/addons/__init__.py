"""The programs of common add-ons: ingress-nginx, its certificate generator, and metrics-server.

Each reads its real flags and uses its Pod's ServiceAccount. The cluster's built-in code routes and measures for them.

Start with: `ingress_nginx.py`.
"""

PROGRAMS: dict[str, str] = {
    "nginx-ingress-controller": "ingress_nginx:main",
    "nginx-ingress-controller/entrypoint": "ingress_nginx:entrypoint",
    "nginx-ingress-controller/health": "ingress_nginx:health_connection",
    "nginx-ingress-controller/wait-shutdown": "ingress_nginx:wait_shutdown",
    "nginx-ingress-controller/webhook": "ingress_nginx:webhook_connection",
    "kube-webhook-certgen": "certgen:main",
    "metrics-server": "metrics_server:main",
    "metrics-server/connection": "metrics_server:connection",
}
