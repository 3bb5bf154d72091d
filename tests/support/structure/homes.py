"""A rule has one home. Whoever needs it asks there: a second home is right on the day it is written, and wrong on the next.

The table is for rules that a second home would say in other words. A row's signs are regular expressions that all stand in
one piece of such a home: a function, or a paragraph of a script or a template. `planted` is one, so that a row that catches
nothing is known. What is copied to the letter is found without a table: `copies.py`.
"""

import re
from typing import NamedTuple


class Rule(NamedTuple):
    """`why` says what goes wrong with two; `besides`, who speaks of the same for a reason. Both names begin paths."""

    home: str
    signs: tuple[str, ...]
    why: str
    planted: str
    besides: tuple[str, ...] = ()


RULES = {
    "a quantity is a number": Rule(
        "core/lib/kube/quantities.py",
        (r"'Ki'|'Mi'|'Gi'",),
        "a pod that asked for 1000 CPUs, stored as `1k`, was too much for the picture's own reader",
        "def megabytes(text):\n    return int(text.removesuffix('Mi')) if text.endswith('Mi') else 0",
    ),
    "how many are a majority": Rule(
        "core/kubernetes/etcd/raft/quorum.py",
        (r"// 2 \+ 1|/ 2\) \+ 1",),
        "who counts members forgets that one may be cut off, or have no vote",
        "const needed = Math.floor(members.length / 2) + 1;",
    ),
    "how a pod is, in one word": Rule(
        "core/lib/kube/podsummary.py",
        (r"f'Init:|`Init:|ExitCode:\{|ExitCode:\$\{",),
        "the picture and `kubectl get pods` said different things of one pod",
        "def word(state):\n    return f'Init:{state}'",
    ),
    "how often a pod was restarted": Rule(
        "core/lib/kube/podsummary.py",
        (r"sum\(.*'restartCount'|restartCount.*reduce",),
        "of init containers and sidecars only some count, and only for a while",
        "def restarts(pod):\n    return sum(each['restartCount'] for each in pod['status']['containerStatuses'])",
        (
            "core/kubernetes/controllers/batch/job/jobpods.py",
        ),  # against the Job's own limit, which counts init containers always
    ),
    "what a pod asks of a node": Rule(
        "core/lib/kube/pods.py",
        (r"increase\(|sum\(|reduce\(", r"'requests'|\.requests", r" in .*'containers'|\.containers"),
        "who adds up containers forgets sidecars, init containers, the overhead, or what is asked for the pod as a whole",
        "def asked(pod):\n    return sum(each['resources']['requests']['cpu'] for each in pod['spec']['containers'])",
    ),
    "how long a pod has to end": Rule(
        "core/lib/kube/pods.py",
        (r"GracePeriodSeconds', (30|GRACE)",),
        "three said 30 seconds, each for itself",
        "def grace(spec):\n    return spec.get('terminationGracePeriodSeconds', 30)",
    ),
    "in which units a sum is written": Rule(
        "core/lib/kube/quantities.py",
        (r"'binary'",),
        "gibibytes came out as bytes where somebody asked for the suffix in another way",
        "def family(text):\n    return 'binary' if text.endswith('i') else 'decimal'",
        besides=("core/linux/programs/openssl/encodings.py",),  # the option -binary of openssl dgst
    ),
    "what has ended": Rule(
        "core/lib/kube/pods.py",
        (r"FINISHED = \(|in \('(Succeeded', 'Failed|Failed', 'Succeeded)'",),
        "a pod that has ended takes nothing, serves nobody and is replaced; the word of its STATUS does not tell",
        "def is_over(pod):\n    return pod['status']['phase'] in ('Failed', 'Succeeded')",
    ),
    "what is being deleted": Rule(
        "core/lib/kube/objects.py",
        (r"'deletionTimestamp' (not )?in |get\('deletionTimestamp'\)",),
        "a null that one reader takes for a time is nothing to another",
        "def is_going(obj):\n    return bool(obj['metadata'].get('deletionTimestamp'))",
        ("core/lib/apimachinery/validation/common.py",),  # looks at metadata alone
    ),
    "who manages an object": Rule(
        "core/lib/kube/objects.py",
        (r"get\('controller'\)|\['controller'\]|\.controller\b.*ownerReferences",),
        "an object has many owners and one controller",
        "def parent(obj):\n    return next(one for one in obj['metadata']['ownerReferences'] if one.get('controller'))",
        (
            "core/lib/apimachinery/validation/common.py",
            "core/lib/apimachinery/validation/ingresses.py",
            "core/lib/kube/ingresses.py",
        ),  # that there is only one; another field
    ),
    "when an Event was, and about whom": Rule(
        "core/lib/kube/events.py",
        (r"get\('(lastTimestamp|eventTime|involvedObject|regarding)'\)|\.(lastTimestamp|involvedObject)\b",),
        "the scheduler's Events have other fields than the kubelet's, and a series has its time in a third place",
        "def stamp(event):\n    return event.get('lastTimestamp') or event['metadata']['creationTimestamp']",
        ("core/lib/apimachinery/validation/cluster.py",),  # where it may be written
    ),
    "how a request went": Rule(
        "core/lib/kube/requests.py",
        (r"\b20[12]\b",),
        "the door said 201 and the journal 200 of one apply",
        "def code_of(request):\n    return 201 if request.verb == 'create' else 200",
        (
            "core/kubernetes/apiserver/http/openapi/operations.py",  # tells clients which there are
            "core/web/dashboard/api/",  # the control API is not the cluster's
            "core/linux/programs/servers/",  # nor are the web servers in containers
        ),
    ),
    "what a Status looks like": Rule(
        "core/lib/kube/errors.py",
        (r"'kind': 'Status'|[!=]= 'Status'",),
        "each of four had other fields",
        "def done():\n    return {'kind': 'Status', 'status': 'Success'}",
    ),
    "that a dry run stores nothing": Rule(
        "core/lib/kube/requests.py",
        (r"'dryRun'",),
        "a handler that forgets to ask stores after all; a batch sees to it for all of them",
        "def store(request, obj):\n    return obj if request.options.get('dryRun') else put(obj)",
        (
            "core/kubernetes/apiserver/processing/options.py",  # what may be said
            "core/kubernetes/apiserver/admission/dynamic.py",  # the field of an AdmissionRequest
            "core/lib/apimachinery/admissioncel.py",  # and its type in CEL
            "core/kubernetes/apiserver/http/query.py",  # and how it is written
            "core/kubernetes/apiserver/http/openapi/parameters.py",
        ),
    ),
    "that a namespace ends": Rule(
        "core/lib/kube/errors.py",
        (r"NamespaceTerminating",),
        "a controller that does not know the refusal keeps complaining about a namespace that is on its way out",
        "def is_normal(error):\n    return 'NamespaceTerminating' in str(error)",
    ),
    "whether a part runs": Rule(
        "core/models/states.py",
        (r"= 'stopped'$", r"= 'paused'$"),
        "members and components had the same states twice",
        "class State(StrEnum):\n    STOPPED = 'stopped'\n    PAUSED = 'paused'",
    ),
    "how long a tick of Raft is": Rule(
        "core/kubernetes/etcd/connectivity.py",
        (r"^TICK = [\d.]+$",),
        "who waits another time than the members count wakes them for nothing, or late",
        "TICK = 0.1",
    ),
    "how long to wait after failures": Rule(
        "core/lib/kube/backoff.py",
        (r"2(\.0)? \*\* \(?(min|max|len|self|failures|tries|attempts)\b|\*\* failures",),
        "two of eight had no bound to the exponent, and would have failed on the number",
        "def pause(failures):\n    return min(2 ** failures, 300)",
    ),
    "which wires are cut": Rule(
        "core/models/faults.py",
        (r"kind(=|'\] == | ===? )(PARTITION|'partition')",),
        "a log was read over a wire that was cut",
        "def cut(faults):\n    return [each for each in faults if each.kind == 'partition']",
        (
            "core/simulator/faults/links.py",  # cuts and joins them
            "core/lib/impairments/links.py",  # combines them with the other faults of a link
            "core/analysis/readmodel/cluster_view.py",  # and since when
            "static/js/model/components.js",  # what the page was told
        ),
    ),
    "by which wire a node hears from the API server": Rule(
        "core/models/faults.py",
        (r"f'node/.*'apiserver'|f'node/.*APISERVER\)",),
        "three places ask whether it is cut: the drivers, who reads a log, and the panels",
        "def is_cut_off(node, cuts):\n    return {f'node/{node}', 'apiserver'} in cuts",
    ),
    "since when a condition is so": Rule(
        "core/lib/kube/conditions.py",
        (r"'lastTransitionTime': (?!None)",),
        "its time moves with its status alone: who wrote a new one on every message lost since when a pod was waiting",
        "def ready(now):\n    return {'type': 'Ready', 'status': 'True', 'lastTransitionTime': now}",
    ),
    "that a pod is ended for no fault of its own": Rule(
        "core/lib/kube/conditions.py",
        (r"'DisruptionTarget'",),
        "of four who end pods one forgot to say so, and Jobs counted what was drained as failures",
        "def excused(pod):\n    return {'type': 'DisruptionTarget', 'status': 'True'}",
        ("core/lib/apimachinery/validation/pods/changes.py",),  # who may write it
    ),
    "what stands in the disc of an etcd member": Rule(
        "core/web/dashboard/views/miniature.py",
        (r"leader'?: 'L'",),
        "the home page and the stage are two pictures of one group",
        "const LETTERS = { leader: 'L', follower: 'F' };",
        ("static/js/events.gen.js",),  # is written from it
    ),
    "which clusters there are": Rule(
        "core/models/cluster.py",
        (r"cluster .* not found; choose from",),
        "who mistypes a name is told the others, in the same words at every door",
        "def missing(name):\n    return f'cluster {name} not found; choose from: {names()}'",
    ),
    "what a name that was made up looks like": Rule(
        "core/lib/kube/names.py",
        (r"bcdfghjklmnpqrstvwxz2456789",),
        "without vowels no words come out",
        "ALPHABET = 'bcdfghjklmnpqrstvwxz2456789'",
        ("static/js/words.js",),  # tells from it what of a pod's name is chance
    ),
    "which Kubernetes this is": Rule(
        "core/lib/kube/definitions.py",
        (r"'v?1\.\d\d(\.0)?'",),
        "the schema, the version and the nodes would tell of different ones after the next step",
        "VERSION = 'v1.37.0'",
        besides=("core/teaching/drills/curricula.py",),  # the version of the exam curricula
    ),
    "whether somebody looks at a cluster": Rule(
        "core/models/cluster.py",
        (r"watched_until [<>]",),
        "fine detail is journaled by all processes or by none",
        "def is_seen(cluster):\n    return cluster.watched_until > time.time()",
    ),
    "what a DNS label is": Rule(
        "core/lib/apimachinery/formats.py",
        (r"\[a-z0-9\]\(\[.*\]\*\[a-z0-9\]\)\?'",),
        "a cluster is called as one: the command line took `a b/c`, and then the home page failed for everybody",
        "def is_name(text):\n    return re.fullmatch('[a-z0-9]([a-z0-9-]*[a-z0-9])?', text)",
    ),
}


def says(piece: str, signs: tuple[str, ...]) -> bool:
    return all(re.search(sign, piece, re.MULTILINE) for sign in signs)


def rules_in(pieces: list[str]) -> set[str]:
    """Return the names of the rules that a file states. Most files lack a rule's signs, which one search shows."""
    whole = "\n".join(pieces)
    possible = {name: rule for name, rule in RULES.items() if says(whole, rule.signs)}
    return {name for name, rule in possible.items() if any(says(piece, rule.signs) for piece in pieces)}
