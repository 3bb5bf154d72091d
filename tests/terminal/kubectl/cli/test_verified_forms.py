"""In every form that a class's terminal answers itself, the real kubectl prints the same bytes and exit status."""

import json
from collections.abc import Iterator

import pytest

from bench import lesson
from bench.manifests import deployment
from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.simulator.engine.clock import wall_time
from core.simulator.faults import act
from core.terminal.kubectl.cli.verbs.pods import rank
from core.terminal.kubectl.cli.verified_forms import FORMS, VALUES, Form
from core.terminal.kubectl.threads import in_thread
from tests.support.soak import sweep
from tests.support.terminal.kubectl.cli.comparison import comparing, varied_world
from tests.support.world import World

pytestmark = pytest.mark.system

EXAMPLES = {
    "namespace": "kube-system",
    "selector": "app=pair,tier!=db",
    "field-selector": "metadata.name!=crash",
    "as": "reader",
    "label-columns": "app,example.com/none",
    "container": "side",
    "tail": "2",
}
CHECKED_FORMS = [form for form in FORMS if not form.output]  # each verb
JSON_PATH = """'jsonpath={.items[*].metadata.name} {.items[*].spec}{.spec.containers[0].image}{.none}{"\\n"}'"""
SPECIAL_CASES = """
get all
describe cm -n kube-system
get nodes -A
get po -n none
get nodes -l none
get nodes,pods -l none
get pods,nodes -l none
get pods -A -l none
get deploy,secrets -l app=web
get pods --field-selector spec.none=1
get pods -l a/b/c=d
get pod none other
get no worker-1 -n none
get pod none -n none
get svc,secrets --as reader
describe pod web
describe pod crash none
describe pod none -n none
describe nodes -l none
logs crash
logs crash -p --prefix
logs no-image
logs pending
logs leaving
logs none
logs none -n none
logs pair -c none
logs pair -c init
logs pair --tail 0
logs deploy/none
logs deploy/web
logs job/once
logs -l app=pair
logs -l app=pair --tail=-1 --prefix --timestamps -c main
logs -l app=none
get cm settings -n kube-public -o yaml
get cm settings -n kube-public -o json
get cm settings -n kube-public -o jsonpath={.data}
get pod a b -n none
describe pod a b -n none
""".strip().splitlines()
READS = ["get pods", "get pods,svc -o yaml", "get pod crash", "describe svc", "describe svc web", "logs crash"]
LEFT_TO_THE_REAL_ONE = """
get
get pods -w
get pods --sort-by .metadata.name
get pods -o custom-columns=A:.kind
get pods -o yaml --show-labels
get pods -o jsonpath={.items[999].kind}
get pods crash -A
get pods,po
get ev
get cm signs -n kube-public -o yaml
describe cm signs -n kube-public
describe pod rare -n kube-public
get wholes
get unknown
describe leases
describe cm settings -n kube-public
get pods,nodes -A
logs -l app=failing
logs -f crash
logs deploy/idle
delete pod crash
""".strip().splitlines()


@pytest.fixture
def world(transactional_db, wall_clock):
    return varied_world()


def commands_of(form: Form) -> Iterator[str]:
    """Yield commands with each kind and each flag of a form. Kinds share a command, because kubectl is slow to start."""
    verb = f"{form.verb} -o {form.output}".removesuffix(" -o ").replace("jsonpath", JSON_PATH)
    flags = {flag: f"--{flag}={EXAMPLES[flag]}" if flag in VALUES else f"--{flag}" for flag in form.flags.split()}
    if form.verb == "logs":
        yield from (f"logs {kind}/whole" for kind in form.kinds.split())
        yield from (f"logs {text} {'' if flag == 'selector' else 'pair'}" for flag, text in flags.items())
        return
    kinds = ",".join(form.kinds.split())
    yield f"{verb} {kinds}"
    yield from (f"{verb} {target}" for target in ("pod/crash", "pod none", "pods none crash", "pods -l none"))
    if "as" in flags:
        yield f"{verb} pods,services {flags.pop('as')}"
    yield f"{verb} pods,services {' '.join(flags.values())}"
    if not form.output:
        yield from (f"{verb} pods,services {text}" for text in flags.values())


@pytest.mark.parametrize("form", sweep(FORMS, CHECKED_FORMS), ids=lambda form: f"{form.verb} {form.output}".strip())
async def test_each_form_matches(world, form):
    async with comparing(world) as both:
        await both.assert_same(list(commands_of(form)))


@pytest.mark.soak
async def test_empty_results_and_errors_match(world):
    async with comparing(world) as both:
        await both.assert_same(SPECIAL_CASES)


async def test_other_contexts_match(world):
    token = await in_thread(lambda: issue_token(world.cluster, "reader", [], wall_time()))
    async with comparing(world) as both:
        await both.run(f"config set-credentials reader --token {token}")
        await both.run("config set-context reader --cluster lab --user reader")
        await both.run("config set-context --current --namespace whole")
        assert "in whole namespace" in await both.built_in("get pods")
        assert 'User "reader" cannot' in await both.built_in("get svc --context reader")
        assert await both.built_in("describe pod crash --context reader") is None  # its Events are forbidden
        await both.assert_same([*READS, *(f"{line} --context reader" for line in READS)])


@pytest.mark.soak
@pytest.mark.parametrize("targets", [("etcd-0", "etcd-1"), ("node/worker-1", "node/worker-2")], ids=["quorum", "nodes"])
async def test_outages_match(world, targets):
    def kill() -> None:
        for target in targets:
            act(world.cluster, "kill", target, by="", now=lambda cluster: world.now)
        world.run(60)

    await in_thread(kill)
    async with comparing(world) as both:
        assert "[exit 1]" in await both.built_in("logs crash")
        await both.assert_same([*READS, "describe node worker-1"])


def world_after_rollouts() -> World:
    """Roll out until two Pods become ready in the same second, and the older one has the later name."""
    world = World("lab", workers=2, profile="classroom")
    world.create("deployments.apps", deployment(3, image="nginx:1.27"))
    for turn in range(60):
        world.run(20.13)
        first, second, _ = sorted(world.all("pods", "default"), key=rank)
        is_younger = first["metadata"]["creationTimestamp"] > second["metadata"]["creationTimestamp"]
        if is_younger and rank(first) == rank(second):
            return world
        world.patch("deployments.apps", "default", "bench", {"spec": {"template": {"spec": {"hostname": f"h{turn}"}}}})
    raise AssertionError("no rollout produced such Pods")


@pytest.mark.soak
async def test_the_commands_of_the_lesson_benchmark_are_built_in(transactional_db, wall_clock):
    async with comparing(await in_thread(world_after_rollouts)) as both:
        await both.assert_same([line.removeprefix("kubectl ") for line in lesson.READS])
        both.stdin = json.dumps(deployment(3, image="nginx:1.28")).encode()
        assert "configured" in await both.built_in("apply -f -")


async def test_everything_else_starts_the_real_kubectl(world):
    async with comparing(world) as both:
        assert [line for line in LEFT_TO_THE_REAL_ONE if await both.built_in(line)] == []
        assert await both.built_in("get pods")
        assert await both.built_in("get pods", BUILT_IN_READS=False) is None
        both.cluster.guest = False
        assert await both.built_in("get pods") is None
