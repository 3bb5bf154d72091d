"""What a visitor does. The stories are coroutines, so they go on while the server waits, as a page does."""

import asyncio
import json
import re

from core.models import Cluster, LabRun, SavedCheckpoint
from tests.support.seams.page import Socket, fetch, poll, terminal, workers


async def start(url, **form):
    return re.match("/clusters/[^/]+/", await fetch(url, form))[0]


async def web_cluster():
    cluster = await start("/", start="blank")
    await fetch(f"{cluster}do/clock/speed", {"speed": 10})
    shell = await terminal(cluster)
    await shell.run("kubectl create deploy web --image=nginx:1.27; kubectl expose deploy web --port=80")
    assert "successfully rolled out" in await shell.run("kubectl rollout status deploy web")
    return cluster, shell


async def exec_and_watch():
    cluster, shell = await web_cluster()
    row = await query(Cluster.objects.get)
    feed, other = Socket(f"{cluster}?since={row.revision}.{row.journal_seq}"), await terminal(cluster)
    assert "nginx/1.27" in await shell.run("kubectl exec deploy/web -- nginx -v")
    await shell.run("kubectl get pods --watch", until="Running")
    await other.run("kubectl run second --image=nginx:1.27")
    await shell.read_until("second")
    await feed.read_until("default/second")
    await shell.interrupt()


async def interrupt_without_quorum():
    cluster, shell = await web_cluster()
    for member in ("etcd-0", "etcd-1"):
        await fetch(f"{cluster}do/fault", {"verb": "kill", "target": member})
    await shell.run("echo begin; kubectl delete service web", until="begin")
    await asyncio.sleep(1)
    await shell.interrupt()
    assert "42" in await shell.run("echo $((6 * 7))")


async def time_travel():
    cluster, shell = await web_cluster()
    await fetch(f"{cluster}do/keep", {})
    await shell.run("kubectl delete service web")
    await fetch(f"{cluster}do/reset", {"to": await query(newest_checkpoint)})
    assert "ClusterIP" in await (await terminal(cluster)).run("kubectl get service web")


async def lab_step():
    cluster = await start("/labs/basics-pods/")
    await fetch(f"{cluster}lab/")
    await fetch(f"{cluster}lab/do/on", {})
    await (await terminal(cluster)).run("kubectl run web --image=nginx:1.27")
    await fetch(f"{cluster}do/clock/speed", {"speed": 10})
    while not (await query(LabRun.objects.get)).steps["run"]["passed"]:
        await fetch(f"{cluster}lab/step")
        await asyncio.sleep(0.3)


async def two_requests_for_one_set_up():
    cluster = await start("/labs/apps-daemonsets/")
    await query(lambda: LabRun.objects.update(step=2))
    await asyncio.gather(fetch(f"{cluster}lab/"), fetch(f"{cluster}lab/"))
    assert (await query(LabRun.objects.get)).steps["create"]["setup"]


async def drill_check():
    cluster = await start("/drills/service-unreachable/", seed=1)
    await fetch(f"{cluster}lab/")
    shell = await terminal(cluster)
    await fetch(f"{cluster}lab/do/check", {})
    assert "42" in await shell.run("echo $((6 * 7))")
    assert workers, "the terminal must answer during the check"
    await poll(f"{cluster}lab/", "do not get an answer from its application")


async def demo():
    cluster = await start("/scripts/config-change/")
    await poll(f"{cluster}showing/do/follow", "soup of the day", {"act": 0})
    await fetch(f"{cluster}showing/do/on", {"act": 0})
    await poll(f"{cluster}showing/do/follow", "file=tomato", {"act": 1})
    await fetch(f"{cluster}showing/do/jump", {"act": 4})
    await poll(f"{cluster}showing/do/follow", "The variable stays", {"act": 4})


async def fix():
    cluster, shell = await web_cluster()
    await asyncio.sleep(4)  # a change is a cause only if the application worked before it
    await shell.run("kubectl set image deploy/web nginx=nginx:1.277")
    outlook = json.loads(await poll(f"{cluster}outlook.json", "Find a fix"))
    target = re.search(r'find-fix.*?data-target="([^"]+)', outlook["pane"], re.DOTALL)[1]
    found = await fetch(f"{cluster}do/find-fix", {"target": target})
    assert "apply-fix" in found, " ".join(found.split())
    await fetch(f"{cluster}do/apply-fix", {"fix": re.search('data-fix="([^"]+)', found)[1]})
    assert "successfully rolled out" in await shell.run("kubectl rollout status deploy web")


async def fix_for_call():
    cluster, shell = await web_cluster()
    await shell.run("kubectl expose deploy web --name=shop --port=8080 --target-port=80")
    spec = {"podSelector": {"matchLabels": {"app": "web"}}, "ingress": [{"ports": [{"port": 8080}]}]}
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "web"}, "spec": spec}
    await shell.run(f"echo '{json.dumps(policy)}' | kubectl create -f -")
    await shell.run("kubectl run client --image=nginx:1.27; kubectl wait --for=condition=Ready pod/client")
    await shell.run("kubectl exec client -- curl -m 2 shop:8080")
    await poll(f"{cluster}inspect/call/", "Find a fix")
    found = await fetch(f"{cluster}do/find-fix", {"subject": "call/"})
    assert "apply-fix" in found, " ".join(found.split())
    await fetch(f"{cluster}do/apply-fix", {"fix": re.search('data-fix="([^"]+)', found)[1]})
    assert "Welcome to nginx" in await shell.run("sleep 2; kubectl exec client -- curl -m 2 shop:8080")


async def query(function):
    return await asyncio.to_thread(function)


def newest_checkpoint():
    return SavedCheckpoint.objects.filter(why=SavedCheckpoint.Why.ASKED).latest("pk").pk
