"""The add-ons that a cluster has unless it is created without them."""

METRICS_SERVER, CLOUD, INGRESS = ADDONS = "metrics-server", "cloud", "ingress"
