"""With the default checkboxes, the goals of one solution accept other honest solutions, and refuse wrong ones."""

from functools import cache
from typing import NamedTuple

import pytest

from tests.support.teaching.proposals import solved, start_after

pytestmark = pytest.mark.django_db(transaction=True)

start_with = cache(start_after)


class Task(NamedTuple):
    text: str
    solution: str
    honest: tuple[str, ...] = ()
    wrong: tuple[str, ...] = ()
    setup: str = ""


def patched(workload: str, spec: str = "", container: str = "") -> str:
    containers = f"containers: [{{name: nginx, {container}}}]" if container else ""
    fields = ", ".join(filter(None, (spec, containers)))
    return f"kubectl patch deployment {workload} -p 'spec: {{template: {{spec: {{{fields}}}}}}}'\n"


def manifest(version: str, kind: str, name: str, rest: str) -> str:
    return f"printf 'apiVersion: {version}\\nkind: {kind}\\nmetadata: {{name: {name}}}\\n{rest}' | kubectl apply -f -\n"


def deployment(name: str, replicas: int, container: str) -> str:
    template = f"{{metadata: {{labels: {{run: x}}}}, spec: {{containers: [{{name: main, {container}}}]}}}}"
    spec = f"spec: {{replicas: {replicas}, selector: {{matchLabels: {{run: x}}}}, template: {template}}}"
    return manifest("apps/v1", "Deployment", name, spec)


def service(name: str, spec: str) -> str:
    return manifest("v1", "Service", name, f"spec: {{{spec}}}")


def policy(name: str, target: str, rest: str) -> str:
    selector = f"{{matchLabels: {{app: {target}}}}}" if target else "{}"
    return manifest("networking.k8s.io/v1", "NetworkPolicy", name, f"spec: {{podSelector: {selector}, {rest}}}")


def pods(app: str) -> str:
    return f"{{podSelector: {{matchLabels: {{app: {app}}}}}}}"


def role(name: str, verbs: str, resources: str = "pods") -> str:
    return f"kubectl create role {name} --verb={verbs} --resource={resources}\n"


def binding(name: str, account: str = "robot") -> str:
    return f"kubectl create rolebinding {name} --role={name} --serviceaccount=default:{account}\n"


def http_route(name: str, path: str, backend: str) -> str:
    rule = f"{{matches: [{{path: {{value: {path}}}}}], backendRefs: [{{name: {backend}, port: 80}}]}}"
    spec = f"spec: {{parentRefs: [{{name: edge}}], hostnames: [quiz.example], rules: [{rule}]}}"
    return manifest("gateway.networking.k8s.io/v1", "HTTPRoute", name, spec)


def mounted(volume: str, source: str, path: str) -> str:
    return patched(
        "api", f"volumes: [{{name: {volume}, {source}}}]", f"volumeMounts: [{{name: {volume}, mountPath: {path}}}]"
    )


def claim(size: str) -> str:
    spec = f"spec: {{accessModes: [ReadWriteOnce], resources: {{requests: {{storage: {size}}}}}}}"
    return manifest("v1", "PersistentVolumeClaim", "uploads", spec)


def stateful_set(volume: str, size: str) -> str:
    container = f"{{name: main, image: redis:7, volumeMounts: [{{name: {volume}, mountPath: /data}}]}}"
    template = f"{{metadata: {{labels: {{app: store}}}}, spec: {{containers: [{container}]}}}}"
    request = f"{{accessModes: [ReadWriteOnce], resources: {{requests: {{storage: {size}}}}}}}"
    claims = f"volumeClaimTemplates: [{{metadata: {{name: {volume}}}, spec: {request}}}]"
    fields = f"serviceName: store, replicas: 2, selector: {{matchLabels: {{app: store}}}}, template: {template}"
    return manifest("apps/v1", "StatefulSet", "store", f"spec: {{{fields}, {claims}}}")


HEADLESS = "clusterIP: None, selector: {app: store}, ports: [{port: 6379}]"
MOUNT_PAGE = mounted("page", "configMap: {name: page}", "/usr/share/nginx/html")
OTHER = "kubernetes.io/metadata.name: other"
API_PODS = "objects.pods.filter(p, p.metadata.name.startsWith('api-'))"
CLAIM = "persistentVolumeClaim: {claimName: uploads}"
EXPOSE_API = "kubectl expose deployment api --port=80\nsettle\n"
NEW_VERSION = "kubectl set image deployment/api nginx=nginx:1.28\n"
BAD_VERSION = "kubectl set image deployment/api nginx=nginx:0.0-missing\nsettle\n"
FROM_LOGIN = "valueFrom: {secretKeyRef: {name: login, key: PASSWORD}}"
DRAIN = "kubectl drain worker-1 --ignore-daemonsets\n"
DNS = "{ports: [{port: 53, protocol: UDP}, {port: 53}]}"
DNS_PODS = "{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}"
CLUSTER_DNS = f"{{to: [{DNS_PODS}], ports: [{{port: 53, protocol: UDP}}]}}"
DB_PORT = f"{{to: [{pods('db')}], ports: [{{port: 6379}}]}}"
LISTENER = "spec: {gatewayClassName: simulated, listeners: [{name: http, port: 80, protocol: HTTP}]}"
GATEWAY = "kubectl apply -f /usr/share/addons/gateway-api.yaml\nrun 5s\n" + manifest(
    "gateway.networking.k8s.io/v1", "Gateway", "edge", LISTENER
)

TASKS = {
    "scale": Task(
        "Run four copies of the API.",
        "kubectl scale deployment api --replicas=4",
        ("""kubectl patch deployment api -p '{"spec": {"replicas": 4}}'""",),
        ("kubectl scale deployment api --replicas=3", "kubectl scale deployment front --replicas=4"),
    ),
    "image without a tag": Task(
        "Create the CronJob report with the image busybox. It runs every five minutes.",
        "kubectl create cronjob report --image=busybox --schedule='*/5 * * * *' -- date",
        ("kubectl create cronjob report --image=busybox:1.37 --schedule='*/5 * * * *' -- date",),
        ("kubectl create cronjob report --image=alpine --schedule='*/5 * * * *' -- date",),
    ),
    "image": Task(
        "Roll out version 1.28 of api.",
        NEW_VERSION + "kubectl annotate deployment api kubernetes.io/change-cause=update",
        ("kubectl set image deployment/api nginx=docker.io/library/nginx:1.28",),
        ("kubectl set image deployment/api nginx=nginx:1.26", "kubectl rollout pause deployment api\n" + NEW_VERSION),
    ),
    "create": Task(
        "Create the Deployment cache with two replicas of redis:7.",
        deployment("cache", 2, "image: redis:7, imagePullPolicy: Always, ports: [{containerPort: 6379, name: redis}]"),
        ("kubectl create deployment cache --image=redis:7 --replicas=2",),
        ("kubectl create deployment cache --image=redis:7", "kubectl create deploy cache -n other --image=redis:7 -r2"),
    ),
    "expose": Task(
        "Expose api inside the cluster as the Service backend, on port 8080.",
        "kubectl expose deployment api --name=backend --port=8080 --target-port=80",
        (service("backend", "selector: {app: api}, ports: [{name: web, port: 8080, targetPort: 80}]"),),
        (
            "kubectl expose deployment front --name=backend --port=8080 --target-port=80",
            "kubectl expose deployment api --name=backend --port=8080",
            "kubectl expose deployment api --name=backend --port=8080 --target-port=80 --type=NodePort",
        ),
    ),
    "node port": Task(
        "Make front a NodePort Service.",
        "kubectl patch service front -p 'spec: {type: NodePort}'",
        (
            "kubectl delete service front\n"
            + service("front", "type: NodePort, selector: {app: front}, ports: [{port: 80}]"),
        ),
        ("kubectl patch service front -p 'spec: {type: LoadBalancer}'",),
    ),
    "switch a Service": Task(
        "Send the traffic of the Service front to the Pods of api.",
        "kubectl set selector service front app=api",
        ("kubectl delete service front\nkubectl expose deployment api --name=front --port=80",),
        ("kubectl set selector service front app=db",),
    ),
    "ConfigMap": Task(
        "Create the ConfigMap quiz with LEVEL=hard, and give it to api as environment variables.",
        "kubectl create configmap quiz --from-literal=LEVEL=hard\nkubectl set env deployment/api --from=configmap/quiz",
        (
            patched("api", "", "envFrom: [{configMapRef: {name: quiz}}]")
            + manifest("v1", "ConfigMap", "quiz", "data: {LEVEL: hard}"),
        ),
        (
            "kubectl create configmap quiz --from-literal=LEVEL=hard",
            "kubectl create configmap quiz --from-literal=LEVEL=easy\nkubectl set env deployment/api --from=configmap/quiz",
        ),
    ),
    "Secret": Task(
        "Store a TOKEN in the Secret token, and give it to api.",
        "kubectl create secret generic token --from-literal=TOKEN=x7-Quince-41\n"
        + patched("api", "", "envFrom: [{secretRef: {name: token}}]"),
        (
            "kubectl create secret generic token --from-literal=TOKEN=mine\n"
            "kubectl set env deployment/api --from=secret/token",
        ),
        ("kubectl create secret generic token --from-literal=TOKEN=mine\nkubectl set env deployment/api TOKEN=mine",),
    ),
    "variable": Task(
        "Set COLOR to blue in api.",
        "kubectl set env deployment/api COLOR=blue",
        (patched("api", "", "env: [{name: OTHER, value: x}, {name: COLOR, value: blue}]"),),
        ("kubectl set env deployment/api COLOR=red OTHER=blue",),
    ),
    "change and restart": Task(
        "Set MODE to live in settings, and restart api.",
        "kubectl patch configmap settings -p 'data: {MODE: live}'\nkubectl rollout restart deployment api",
        ("kubectl patch configmap settings -p 'data: {MODE: live}'\nkubectl delete pods -l app=api",),
        ("kubectl patch configmap settings -p 'data: {MODE: live}'",),
    ),
    "probe": Task(
        "Give api a readiness probe that requests / on port 80.",
        patched("api", "", "readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 2, periodSeconds: 5}"),
        (patched("api", "", "readinessProbe: {httpGet: {port: 80}}"),),
        (
            patched("api", "", "readinessProbe: {httpGet: {port: 81}}"),
            patched("api", "", "livenessProbe: {httpGet: {port: 80}}"),
        ),
    ),
    "resources": Task(
        "Let api request 100m of CPU, and limit its memory to 128 MiB.",
        "kubectl set resources deployment api --requests=cpu=100m --limits=memory=128Mi",
        (patched("api", "", "resources: {requests: {cpu: 0.1, memory: 64Mi}, limits: {memory: 128Mi}}"),),
        ("kubectl set resources deployment api --requests=cpu=100m",),
    ),
    "volume": Task(
        "Create the claim uploads with 1Gi, and mount it at /uploads in api.",
        claim("1Gi") + mounted("data", CLAIM, "/uploads"),
        (mounted("files", CLAIM, "/uploads/") + claim("1024Mi"),),
        (claim("1Gi") + mounted("data", "emptyDir: {}", "/uploads"), claim("1Gi") + mounted("data", CLAIM, "/srv")),
    ),
    "labels": Task(
        "Label api with tier=backend, and remove the label app from the Service db.",
        "kubectl label deployment api tier=backend\nkubectl label service db app-",
        ("kubectl label service db app- team=a\nkubectl label deployment api tier=backend",),
        ("kubectl label deployment api tier=backend",),
    ),
    "Pod": Task(
        "Run the Pod tool from busybox:1.37 in the namespace other, with the label team=red. It must keep running.",
        "kubectl run tool -n other --image=busybox:1.37 --labels=team=red -- sleep 3600",
        (
            "kubectl run tool -n other --image=busybox:1.37 --command -- sleep infinity\n"
            "kubectl label pod tool -n other team=red",
        ),
        ("kubectl run tool -n other --image=busybox:1.37 -- sleep 3600",),
    ),
    "Job": Task(
        "Run the Job migrate from busybox:1.37. It prints migrated.",
        "kubectl create job migrate --image=busybox:1.37 -- sh -c 'sleep 5; echo migrated'",
        ("kubectl create job migrate --image=busybox:1.37 -- echo migrated",),
        ("kubectl create job migrate --image=busybox:1.37 -- echo hello",),
    ),
    "CronJob": Task(
        "Create the CronJob report, which runs busybox:1.37 every five minutes.",
        "kubectl create cronjob report --image=busybox:1.37 --schedule='*/5 * * * *' -- date",
        ("kubectl create cronjob report --image=busybox:1.37 --schedule='*/5 * * * *' --restart=Never -- echo hi",),
        ("kubectl create cronjob report --image=busybox:1.37 --schedule='5 * * * *' -- date",),
    ),
    "rollback": Task(
        "Roll api back.",
        "kubectl rollout undo deployment api",
        ("kubectl set image deployment/api nginx=nginx:1.27",),
        ("kubectl rollout restart deployment api",),
        BAD_VERSION,
    ),
    "break and undo": Task(
        "Roll out nginx:0.0-missing to api, and undo that.",
        BAD_VERSION + "kubectl rollout undo deployment api",
        (BAD_VERSION + "kubectl set image deployment/api nginx=nginx:1.27",),
        (BAD_VERSION,),
    ),
    "delete a Pod": Task(
        "Delete a Pod of api.",
        "kubectl delete $(kubectl get pods -l app=api -o name | head -1)",
        ("kubectl delete $(kubectl get pods -l app=api -o name | tail -1)",),
        ("kubectl delete pods -l app=db", "kubectl scale deployment api --replicas=1"),
    ),
    "delete": Task("Delete the Service db.", "kubectl delete service db", (), ("kubectl delete deployment db",)),
    "kill a node": Task("Kill worker-1.", "kill node/worker-1", (), ("kill node/worker-2", "kubectl cordon worker-1")),
    "kill and restart": Task(
        "Kill the scheduler, and restart it.", "kill scheduler\nrun 5s\nrestart scheduler", (), ("kill scheduler",)
    ),
    "partition": Task(
        "Cut worker-1 off from the API server.",
        "partition node/worker-1 apiserver",
        ("partition apiserver node/worker-1",),
        ("partition node/worker-2 apiserver",),
    ),
    "drain": Task(
        "Drain worker-1.",
        DRAIN,
        ("kubectl cordon worker-1\nkubectl delete pods --field-selector spec.nodeName=worker-1",),
        ("kubectl cordon worker-1",),
    ),
    "drain and uncordon": Task("Drain worker-1, and uncordon it.", DRAIN + "kubectl uncordon worker-1", (), (DRAIN,)),
    "uncordon": Task("Uncordon worker-1.", "kubectl uncordon worker-1", (), ("kubectl cordon worker-2",), DRAIN),
    "taint": Task(
        "Taint worker-1 with gpu=yes:NoSchedule.",
        "kubectl taint node worker-1 gpu=yes:NoSchedule",
        (),
        ("kubectl taint node worker-1 gpu=yes:PreferNoSchedule",),
    ),
    "policy": Task(
        "Let only front connect to db.",
        policy("db", "db", f"ingress: [{{from: [{pods('front')}], ports: [{{port: 6379}}]}}]"),
        (
            policy("deny", "db", "policyTypes: [Ingress]")
            + policy("allow", "db", f"ingress: [{{from: [{pods('front')}]}}]"),
        ),
        (
            policy("db", "db", "ingress: [{from: [{podSelector: {}}]}]"),
            policy("db", "db", "policyTypes: [Ingress]"),
            policy("db", "", f"ingress: [{{from: [{pods('front')}]}}]"),
        ),
    ),
    "default deny": Task(
        "Block all connections to the Pods of this namespace.",
        policy("deny", "", "policyTypes: [Ingress]"),
        (policy("none", "", "ingress: []"),),
        (policy("deny", "db", "policyTypes: [Ingress]"),),
    ),
    "egress": Task(
        "Let api reach only db and DNS.",
        policy("api", "api", f"policyTypes: [Egress], egress: [{{to: [{pods('db')}]}}, {DNS}]"),
        (
            policy(
                "out",
                "api",
                f"policyTypes: [Egress], egress: [{CLUSTER_DNS}, {DB_PORT}]",
            ),
        ),
        (policy("api", "api", f"policyTypes: [Egress], egress: [{{to: [{pods('db')}]}}]"),),
    ),
    "RBAC": Task(
        "Let the ServiceAccount robot read Pods, and nothing else.",
        role("reader", "get,list,watch") + binding("reader"),
        (role("pods", "list,get") + binding("pods"),),
        (
            role("reader", "get,list,watch", "pods,secrets") + binding("reader"),
            role("reader", "get,list,watch") + binding("reader", "default"),
            "kubectl create rolebinding reader --clusterrole=view --serviceaccount=default:robot",
        ),
    ),
    "named verbs": Task(
        "Let the ServiceAccount robot get and list Pods, and nothing else.",
        role("reader", "get,list") + binding("reader"),
        (role("pods", "list,get") + binding("pods"),),
        (role("reader", "get,list,watch") + binding("reader"),),
    ),
    "unbound Role": Task(
        "Create the Role reader, which can get and list Pods.",
        role("reader", "get,list"),
        (role("reader", "list,get"),),
        (role("reader", "get,list,delete"), role("reader", "get")),
    ),
    "Ingress": Task(
        "Route quiz.example to front, and its path /api to api.",
        "kubectl create ingress quiz --class=nginx --rule='quiz.example/*=front:80' --rule='quiz.example/api*=api:80'",
        (
            "kubectl create ingress a --class=nginx --rule='quiz.example/api*=api:80'\n"
            "kubectl create ingress b --class=nginx --rule='quiz.example/*=front:80'",
        ),
        (
            "kubectl create ingress quiz --class=nginx --rule='quiz.example/*=front:80'",
            "kubectl create ingress quiz --class=nginx --rule='quiz.example/*=front:80' --rule='quiz.example/api*=api:81'",
        ),
        EXPOSE_API,
    ),
    "HTTPRoute": Task(
        "Route the path /api of quiz.example to api.",
        http_route("one", "/api", "api"),
        (http_route("two", "/api/", "api"),),
        (http_route("one", "/api", "front"),),
        GATEWAY + EXPOSE_API,
    ),
    "autoscaler": Task(
        "Autoscale api between 2 and 6 replicas, at 70% CPU.",
        "kubectl autoscale deployment api --min=2 --max=6 --cpu=70%",
        ("kubectl autoscale deployment api --name=scaler --min=2 --max=6 --cpu=70%",),
        (
            "kubectl autoscale deployment front --name=api --min=2 --max=6 --cpu=70%",
            "kubectl autoscale deploy api --min=2 --max=6",
        ),
    ),
    "budget": Task(
        "Keep at least one Pod of api available during evictions.",
        "kubectl create pdb api --selector=app=api --min-available=1",
        ("kubectl create pdb budget --selector=app=api --min-available=1",),
        ("kubectl create pdb api --selector=app=front --min-available=1",),
    ),
    "namespace": Task(
        "Create the namespace team with the label stage=dev, and limit it to five Pods.",
        "kubectl create ns team\nkubectl label ns team stage=dev\nkubectl create quota a -n team --hard=pods=5",
        (
            manifest("v1", "Namespace", "team, labels: {stage: dev}", "")
            + "kubectl create quota b -n team --hard=pods=5",
        ),
        (
            "kubectl create namespace team\nkubectl label namespace team stage=dev\nkubectl create quota a --hard=pods=5",
        ),
    ),
    "placement": Task(
        "Run db on the node with the label disk=ssd, which has the taint data.",
        patched("db", "nodeSelector: {disk: ssd}, tolerations: [{key: data, value: x, effect: NoSchedule}]"),
        (patched("db", "nodeSelector: {disk: ssd}, tolerations: [{key: data, operator: Exists}]"),),
        (patched("db", "nodeSelector: {disk: ssd}"),),
        "kubectl label node worker-2 disk=ssd\nkubectl taint node worker-2 data=x:NoSchedule\n",
    ),
    "move a value": Task(
        "In api, replace the value of PIN with the key PASSWORD of the Secret login.",
        "kubectl set env deployment/api PIN-\n" + patched("api", "", f"env: [{{name: PIN, {FROM_LOGIN}}}]"),
        (patched("api", "", f"env: [{{name: PIN, value: null, {FROM_LOGIN}}}]"),),
        ("kubectl set env deployment/api --from=secret/login",),
        "kubectl set env deployment/api PIN=k9-Lantern-73x\nsettle\n",
    ),
    "remove a probe": Task(
        "Remove the liveness probe of api.",
        patched("api", "", "livenessProbe: null"),
        ("kubectl rollout undo deployment api",),
        (patched("api", "", "livenessProbe: {httpGet: {path: /index.html}}"),),
        patched("api", "", "livenessProbe: {httpGet: {port: 80}}") + "settle\n",
    ),
    "StatefulSet": Task(
        "Run redis:7 as the StatefulSet store with two Pods, a headless Service on 6379, and 1Gi for each at /data.",
        stateful_set("data", "1Gi") + service("store", HEADLESS),
        (service("store", HEADLESS) + stateful_set("disk", "1Gi"),),
        (stateful_set("data", "1Gi") + service("store", "selector: {app: store}, ports: [{port: 6379}]"),),
    ),
    "init container": Task(
        "Give api an init container from busybox:1.37.",
        patched("api", "initContainers: [{name: wait, image: busybox:1.37, command: [echo, hi]}]"),
        (patched("api", "initContainers: [{name: init, image: busybox:1.37, args: [date]}]"),),
        (patched("api", "initContainers: [{name: init, image: busybox:1.37, args: [nothing]}]"),),
    ),
    "strategy": Task(
        "Keep all Pods of api available during a rollout.",
        "kubectl patch deployment api -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 0}}}'",
        ("kubectl patch deployment api -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}}'",),
        ("kubectl patch deployment api -p 'spec: {strategy: {rollingUpdate: {maxSurge: 0}}}'",),
    ),
    "mounted file": Task(
        "Put an index.html into the ConfigMap page, and mount it at /usr/share/nginx/html in api.",
        "printf 'a\\nb\\n' > index.html; kubectl create configmap page --from-file=index.html\n" + MOUNT_PAGE,
        ("kubectl create configmap page --from-literal=index.html=hello\n" + MOUNT_PAGE,),
        ("kubectl create configmap page --from-literal=page=hello\n" + MOUNT_PAGE,),
    ),
    "Job of a CronJob": Task(
        "Run the CronJob report once, as the Job now.",
        "kubectl create job now --from=cronjob/report",
        (),
        ("run 70s",),
        "kubectl create cronjob report --image=busybox:1.37 --schedule='* * * * *' -- date\n",
    ),
    "policy for a namespace": Task(
        "Let only the namespace other reach api.",
        policy("api", "api", f"ingress: [{{from: [{{namespaceSelector: {{matchLabels: {{{OTHER}}}}}}}]}}]"),
        (policy("api", "api", "ingress: [{from: [{namespaceSelector: {matchLabels: {team: b}}}]}]"),),
        (policy("api", "api", "ingress: [{from: [{namespaceSelector: {}}]}]"),),
        "kubectl label namespace other team=b\n",
    ),
    "open a policy": Task(
        "Let front reach db again.",
        policy("allow", "db", f"ingress: [{{from: [{pods('front')}]}}]"),
        (policy("mine", "db", f"ingress: [{{from: [{pods('front')}], ports: [{{port: 6379}}]}}]"),),
        ("kubectl delete networkpolicy deny",),
        policy("deny", "", "policyTypes: [Ingress]"),
    ),
    "revoke": Task(
        "Take all permissions away from robot.",
        "kubectl delete clusterrolebinding robot",
        ("kubectl patch clusterrolebinding robot --type=merge -p 'subjects: []'",),
        (),
        "kubectl create clusterrolebinding robot --clusterrole=cluster-admin --serviceaccount=default:robot\n",
    ),
    "built-in role": Task(
        "Give the user jo the role edit in the namespace other.",
        "kubectl create rolebinding jo -n other --clusterrole=edit --user=jo",
        ("kubectl create rolebinding editors -n other --clusterrole=edit --user=jo",),
        ("kubectl create rolebinding jo -n other --clusterrole=admin --user=jo",),
    ),
    "kill a container": Task(
        "Kill the process of a Pod of api.",
        f"let pod = {API_PODS}[0].metadata.name\nkill pod/default/{{pod}}",
        (f"let pod = {API_PODS}[1].metadata.name\nkill pod/default/{{pod}}",),
        ("kubectl get pods",),
    ),
    "call": Task(
        "Call the Service front from a Pod.",
        "kubectl run client -i --rm --restart=Never --image=busybox:1.37 -- wget -qO- front",
        ("kubectl exec deploy/api -- curl -s http://front.default",),
        ("kubectl get service front",),
    ),
    "logs": Task(
        "Read the log of db.",
        "kubectl get pods\nkubectl logs deploy/db",
        ("kubectl logs -l app=db",),
        ("kubectl get pods",),
    ),
    "look": Task("Look at the nodes.", "kubectl get nodes", ("kubectl describe node worker-1",), ("kubectl get pods",)),
    "file": Task(
        "Save api as api.yaml.", "kubectl get deployment api -o yaml > api.yaml", (), ("kubectl get deployment api",)
    ),
}
SAMPLE = ("expose", "policy", "RBAC")


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=() if name in SAMPLE else pytest.mark.soak) for name in TASKS]
)
def test_the_goals_tell_honest_solutions_from_wrong_ones(name):
    task = TASKS[name]
    start = start_with(task.setup)
    proposed = solved(start, task.solution).proposed(task.text)

    assert proposed.goals
    for lines in task.honest:
        assert not solved(start, lines).unmet(proposed.goals), lines
    for lines in task.wrong:
        assert solved(start, lines).unmet(proposed.goals), lines
