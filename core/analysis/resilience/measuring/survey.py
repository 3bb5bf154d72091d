"""Runs a copy without a fault, to learn what the users' requests reach and what they cannot show."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.stores import NOT_DATA, is_idle, store_of
from core.analysis.resilience.baseline.images import REGISTRY
from core.analysis.resilience.measuring.application import RESOURCES, Application, background_services, name_of
from core.analysis.resilience.measuring.availability import Sample, sandboxes_of
from core.analysis.resilience.measuring.copies import temporary_copy
from core.analysis.resilience.measuring.requests import RequestCounter
from core.analysis.resilience.results import Options
from core.kubernetes.runtime.references import DOCKER_HUB
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_finished, node_of, workload_of
from core.lib.kube.services import selects
from core.lib.kube.storage import CLAIMS, claimed_by, claims_of
from core.lib.kube.wellknown import AUTH_DELEGATOR
from core.linux.kernel.task import Task
from core.linux.programs.assumptions import is_unknown_image
from core.linux.programs.omitted_files import STAND_INS
from core.models import LOAD, Fault
from core.simulator.engine.injection.chaos import candidates_of
from core.simulator.engine.injection.traffic import NOT_HTTP
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.runner import Runner
from core.terminal.kubectl.cli.kustomize.items import maps_at

SECONDS = 20
RATE_MIN = 5  # requests per second that a Service needs for a short outage to show
DNS, INGRESS_CONTROLLER = "kube-dns", "ingress-nginx-controller"
BINDINGS = ("rolebindings.rbac.authorization.k8s.io", "clusterrolebindings.rbac.authorization.k8s.io")


def survey(
    state: Checkpoint,
    workloads: Collection[str],
    options: Options | None = None,
    calls: Mapping[str, Collection[str]] | None = None,
) -> Application:
    """Describe the application that consists of `workloads`. `calls` are those of the `Baseline`."""
    with temporary_copy(state) as runner:
        return _survey(runner, workloads, options or Options(), calls or {})


def _survey(
    runner: Runner, names: Collection[str], options: Options, calls: Mapping[str, Collection[str]]
) -> Application:
    pods = sorted(filter(_is_running, runner.all("pods")), key=key_of)
    tasks = _tasks_by_workload(runner, pods)
    generators = {name for name in names if tasks.get(name) and all(map(_is_generator, tasks[name]))}
    listening = {name for name in tasks if any(task.state.listeners for task in tasks[name])}
    workloads = dict(_workloads(runner, sorted(set(names) - generators)))
    own = [pod for pod in pods if workload_of(pod) in workloads]
    all_services = sorted(runner.all("services"), key=key_of)
    services = {name_of(each): each for each in all_services if any(selects(each, pod) for pod in own)}
    stand_ins = {name: list(filter(_is_stand_in, tasks.get(name, ()))) for name in workloads}
    callers = _images(task for each in stand_ins.values() for task in each if not _is_database(task))
    api_clients = {workload_of(pod) for pod in own if _roles(runner, pod)}

    counter = RequestCounter(runner, generators)
    runner.run(SECONDS)
    if not options.services:
        skipped = background_services(services, list(calls.values())) - counter.outside.keys()
        services = {name: each for name, each in services.items() if name not in skipped}
    covered = _covered(counter, services, own, follow_calls=not callers)
    watched = dict(_uncovered(covered, services, workloads, own))
    watched |= _cluster_services(runner, pods, needs_dns=bool(callers))
    sample = Sample(runner, listening)
    unhealthy = [f"Service/{name}" for name, series in counter.services.items() if series.failed]
    unhealthy += [name for name, obj in watched.items() if not sample.is_available(name, obj)]
    loads = Fault.open(runner.cluster.pk).filter(kind=LOAD).order_by("target")
    quorum = ClusterView.of(runner.cluster).status["etcd"]["needed"]
    application = Application(
        workloads=workloads,
        services=services,
        pods=pods,
        nodes=sorted(runner.all("nodes"), key=key_of),
        claims={name_of(claim): claim for claim in runner.all(CLAIMS)},
        etcd_majority=list(candidates_of(runner.cluster).members)[:quorum],
        is_kubeadm=runner.cluster.is_kubeadm,
        busy_pods=counter.busy_pods,
        rates={name: requests / SECONDS for name, requests in counter.outside.items()},
        loads={each.target.removeprefix("service/"): each.peer for each in loads},
        generators=generators,
        called={service for _, service in counter.calls if service in services},
        watched={name: obj for name, obj in watched.items() if name not in unhealthy},
        listening=listening,
        stand_ins={name: _images(found) for name, found in stand_ins.items()},
        unknown_callers=callers,
        api_clients=_images(task for name in api_clients for task in stand_ins[name]),
        unhealthy=tuple(sorted(set(unhealthy))),
        backends={name: {workload_of(pod) for pod in own if selects(each, pod)} for name, each in services.items()},
    )
    stores = {
        name: store
        for name, obj in workloads.items()
        if (store := store_of({**obj, "kind": name.partition("/")[0]}, runner.all("configmaps", key_of(obj).namespace)))
    }
    application = replace(application, stores=stores)
    delegating = {workload_of(pod) for pod in own if AUTH_DELEGATOR in _roles(runner, pod)}
    application = replace(application, delegating=delegating, host_paths=set(_host_paths(runner, application)))
    return _limited(_with_calls(application, counter, calls), options.services)


def _host_paths(runner: Runner, application: Application) -> Iterator[str]:
    """A PersistentVolume with a node affinity keeps its Pod with the data."""
    volumes = (each for each in runner.all("persistentvolumes") if "nodeAffinity" not in each["spec"])
    claims = {claimed_by(each) for each in volumes if "hostPath" in each["spec"]}
    for pod in application.own_pods:
        name, spec = workload_of(pod), pod["spec"]
        store = application.stores.get(name)
        if not store:
            continue
        local = {each["name"] for each in spec.get("volumes", ()) if "hostPath" in each}
        local |= {volume for volume, claim in claims_of(pod).items() if f"{key_of(pod).namespace}/{claim}" in claims}
        mounts = (each for each in maps_at(spec, "containers.volumeMounts") if each["mountPath"] in store.paths)
        if any(each["name"] in local and not NOT_DATA.search(each["mountPath"]) for each in mounts):
            yield name


def _with_calls(application: Application, counter: RequestCounter, named: Mapping[str, Collection[str]]) -> Application:
    """A simulated program shows what a failed call costs. A stand-in's calls come only from its probes."""
    calls: dict[str, set[str]] = {}
    assumed: set[str] = set()
    owners = {name_of(pod): workload_of(pod) for pod in application.pods}
    healthy = {name for name in application.services if f"Service/{name}" not in application.unhealthy}
    for name in application.workloads:
        seen = {service for client, service in counter.calls if owners.get(client) == name}
        calls[name] = seen.union(named.get(name, ())) & (healthy - application.services_of(name))
        assumed |= calls[name].intersection(named.get(name, ())) if application.stand_ins[name] else calls[name] - seen
    return replace(application, calls=calls, assumed=assumed)


def _limited(application: Application, selected: Collection[str]) -> Application:
    """Stop watching idle workloads, and whatever the selected Services do not need."""
    services, workloads = application.services, application.workloads
    entries = [name for name in services if not selected or name in selected or name.partition("/")[2] in selected]
    if not entries:
        return application
    reached = application.reached_from(*entries)
    unrelated = {f"Service/{name}" for name in services.keys() - reached}
    unrelated |= {
        name
        for name, obj in workloads.items()
        if not application.services_of(name) & reached and (selected or is_idle(obj))
    }
    watched = {name: obj for name, obj in application.watched.items() if name not in unrelated}
    return replace(application, watched=watched, unrelated=unrelated)


def _is_running(pod: Obj) -> bool:
    return bool(node_of(pod)) and not is_finished(pod) and not is_deleting(pod)


def _workloads(runner: Runner, names: Iterable[str]) -> Iterator[tuple[str, Obj]]:
    """Leave out Jobs, finished Pods, and workloads that want no Pods."""
    for name in names:
        kind, *key = name.split("/")
        obj = runner.host.server.cache.get(RESOURCES[kind], *key) if kind in RESOURCES else None
        if obj is None or is_finished(obj):
            continue
        if obj["spec"].get("replicas", obj["status"].get("desiredNumberScheduled", 1)):
            yield name, obj


def _tasks_by_workload(runner: Runner, pods: list[Obj]) -> dict[str, list[Task]]:
    sandboxes = sandboxes_of(runner)
    tasks: dict[str, list[Task]] = {}
    for pod in pods:
        if sandbox := sandboxes.get(name_of(pod)):
            tasks.setdefault(workload_of(pod), []).extend(sandbox.tasks.values())
    return tasks


def _is_generator(task: Task) -> bool:
    return bool(task.spec.application.get("load")) and not task.state.listeners


def _is_stand_in(task: Task) -> bool:
    if "responses" in task.spec.application:
        return False
    has_stand_in = any(process.program in STAND_INS for process in task.processes.values())
    has_stand_in_port = any(listener.handler.startswith("stand-in/") for listener in task.state.listeners)
    return is_unknown_image(task.spec) or has_stand_in or has_stand_in_port


def _is_database(task: Task) -> bool:
    """A database from the catalog calls no other Service."""
    return not is_unknown_image(task.spec) and any(listener.port in NOT_HTTP for listener in task.state.listeners)


def _images(tasks: Iterable[Task]) -> tuple[str, ...]:
    images = (task.spec.image.removeprefix(f"{REGISTRY}/").removeprefix(f"{DOCKER_HUB}/") for task in tasks)
    return tuple(sorted({image.removeprefix("library/") for image in images}))


def _roles(runner: Runner, pod: Obj) -> set[str]:
    account = "ServiceAccount", key_of(pod).namespace, pod["spec"].get("serviceAccountName")
    return {
        binding["roleRef"]["name"]
        for resource in BINDINGS
        for binding in runner.all(resource)
        for subject in binding.get("subjects") or ()
        if (subject["kind"], subject.get("namespace") or key_of(binding).namespace, subject["name"]) == account
    }


def _selected(service: Obj, pods: list[Obj]) -> set[str]:
    return {name_of(pod) for pod in pods if selects(service, pod)}


def _covered(counter: RequestCounter, services: dict[str, Obj], pods: list[Obj], *, follow_calls: bool) -> set[str]:
    """Return the Services that users reach often enough, directly or through calls."""
    covered: set[str] = set()
    requests = Counter(counter.outside)
    while added := {name for name in services if requests[name] >= RATE_MIN * SECONDS} - covered:
        covered |= added
        callers = {pod for name in covered for pod in _selected(services[name], pods)}
        requests = Counter()
        for (client, service), count in counter.calls.items():
            if follow_calls and client in callers:
                requests[service] += count
    return covered


def _uncovered(
    covered: set[str], services: dict[str, Obj], workloads: dict[str, Obj], pods: list[Obj]
) -> Iterator[tuple[str, Obj]]:
    """Yield each Service whose Pods differ from those of every covered one, and each workload without a Service."""
    selections = {name: _selected(service, pods) for name, service in services.items()}
    for name, service in services.items():
        if all(selections[name] != selections[other] for other in covered):
            yield f"Service/{name}", service
    exposed = {workload_of(pod) for pod in pods if any(name_of(pod) in each for each in selections.values())}
    yield from ((name, obj) for name, obj in workloads.items() if name not in exposed)


def _cluster_services(runner: Runner, pods: list[Obj], *, needs_dns: bool) -> Iterator[tuple[str, Obj]]:
    """Yield CoreDNS and the ingress controller, if they run in Pods and the application may depend on them."""
    is_needed = {DNS: needs_dns, INGRESS_CONTROLLER: bool(runner.all(INGRESSES))}
    for service in runner.all("services"):
        if is_needed.get(key_of(service).name) and _selected(service, pods):
            yield f"Service/{name_of(service)}", service
