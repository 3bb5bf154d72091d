"""An application, and reports with chosen figures."""

from dataclasses import replace

from core.analysis.resilience.results import Experiment, Figures, Options, Report, Row, Verdict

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
