"""An application, and reports with chosen figures."""

from dataclasses import replace

from core.analysis.resilience.results import Advice, Experiment, Figures, Finding, Impact, Options, Report, Row, Verdict

PASSWORD = "correct-horse-battery"
MANIFEST = f"""\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  selector:
    matchLabels: {{app: web}}
  template:
    metadata:
      labels: {{app: web}}
    spec:
      containers:
        - name: web
          image: example.com/acme/web:1
          ports: [{{containerPort: 8080}}]
          envFrom: [{{secretRef: {{name: web}}}}]
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {{app: web}}
  ports: [{{port: 80, targetPort: 8080}}]
---
apiVersion: v1
kind: Secret
metadata:
  name: web
stringData:
  PASSWORD: {PASSWORD}
""".encode()

NODE = Row(
    "node", "A node fails", Verdict.FAILED, figures=Figures(18_000, 17_469, 350, 350, 1.0), experiment=Experiment()
)
QUORUM = Row("quorum", "etcd loses its quorum", Verdict.SURVIVED)
SPIKE = Row("spike", "Traffic triples", Verdict.NOT_JUDGED, reason="The CPU cost is unknown.", images=("acme/web",))
ONE_REPLICA = Report(
    Options(), ("default/web",), (NODE, QUORUM, SPIKE), digest={"web": {"replicas": "1", "image": "a"}}
)
THREE_REPLICAS = replace(
    ONE_REPLICA,
    rows=(replace(NODE, figures=Figures(18_000, 750, 45, 350, 1 / 3)), QUORUM),
    digest={"web": {"replicas": "3", "image": "a"}},
)

DIFF = "--- web.yaml\n+++ web.yaml\n@@ -6 +6 @@\n-  replicas: 1\n+  replicas: 3\n"
WEB = "Deployment/default/web"
SINGLE = Finding(
    *(WEB, "one-replica", Impact.OUTAGE, WEB, "spec.replicas", "web.yaml", 6),
    *("web has one replica.", "It stops for 350 s.", "Three help."),
    faults=("node",),
    experiment=Experiment(seconds=365),
    advice=Advice("replicas", "Run more replicas.", "web.yaml", 6, DIFF, NODE.figures, Figures()),
)
UNSPREAD = replace(SINGLE, weakness="no-spread", text="web is not spread.", is_worst_placement=True, experiment=None)
STUCK = Finding("StatefulSet/shop/db", "pinned", Impact.NO_RECOVERY, text="db is pinned.", faults=("zone",))
DETECTION = Finding(WEB, "detection", Impact.UNAVOIDABLE, cost="A third fails for 50 s.")
ENDLESS = Row(
    "zone", "Zone", Verdict.FAILED, figures=Figures(0, 0, 300, None, is_ongoing=True), workloads=(STUCK.workload,)
)
WITH_FINDINGS = replace(
    ONE_REPLICA,
    rows=(NODE, ENDLESS, QUORUM, SPIKE),
    findings=(STUCK, SINGLE, UNSPREAD, DETECTION),
    extra_rows=(Row("drain-all", "All nodes are drained", Verdict.SURVIVED, experiment=Experiment()),),
)
