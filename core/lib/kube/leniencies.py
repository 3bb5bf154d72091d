"""The leniencies: behavior of earlier releases that a cluster keeps for an exercise that was written for them. Pure.

A cluster stores their names in its database row, which no API request can change.
`core.teaching.exercise_format.loading.releases` selects them for an exercise.
"""

from collections.abc import Callable, Collection
from typing import NamedTuple

from core.lib.language import noted
from core.lib.releases import NUMBERS, is_at_least

FIRST_RELEASE = NUMBERS[0]
NOTICE = "as in cluster-viz {release}, for which this exercise was written, {description}"
NEVER = r"(?!)"


class Leniency(NamedTuple):
    """One behavior of `release`. The patterns apply to the files of an exercise that does not name its release.

    unless       matches an exercise that relies on today's behavior
    only_if      for a behavior that can also fail correct work: matches an exercise that relies on it
    always_if    matches an exercise that nobody can solve with today's behavior, whatever else it mentions
    is_grading   it changes only how work is judged, so an assignment of that release also keeps it
    is_default   an exercise that names the release keeps it, whatever its files contain
    is_inherited the releases before `release` had the behavior too
    """

    name: str
    description: str
    unless: str = NEVER
    only_if: str = ""
    release: str = FIRST_RELEASE
    is_grading: bool = False
    is_default: bool = True
    always_if: str = NEVER
    is_inherited: bool = False

    def is_of(self, release: str) -> bool:
        """Return whether a release had this behavior."""
        return release == self.release or (
            self.is_inherited and release in NUMBERS and is_at_least(self.release, release)
        )

    @property
    def notice(self) -> str:
        """The text for a warning, an Event or a log, at the place where the leniency changes a result."""
        return NOTICE.format(release=self.release, description=self.description)


Allows = Callable[[Leniency], bool]
"""Returns whether a cluster has a leniency. It can cost a query, so call it last."""


def _without_guard_rail(rail: str, shortcut: str) -> Leniency:
    """A drill relies on a guard rail if one of its own shortcuts breaks it."""
    return Leniency(
        f"guard-rail-{rail}",
        noted("a repair can pass although it breaks the guard rail {rail}", rail=rail),
        unless=rf"^== *shortcut.*\n(?:(?!==).*\n)*?[>|].*(?:{shortcut})",
        is_grading=True,
    )


WEBHOOK_CERTIFICATES = Leniency(
    "webhook-certificates",
    noted("the API server does not verify a webhook's certificate, so it needs no caBundle"),
    unless=r"(?:webhook|caBundle)[\s\S]{0,400}?(?:x509|unknown authority|verify certificate|root certificates)"
    r"|(?:x509|unknown authority)[\s\S]{0,400}?caBundle|[./\"']caBundle|caBundle: *[\"']?\$"
    r"|\b(?:add|missing|lacks|fix|wrong)\b[^.\n]{0,20}caBundle|caBundle`? is (?:missing|wrong)",
    # It configures a webhook, but has no certificate for it, and does not expect the error.
    always_if=r"\A(?=[\s\S]*clientConfig\"?:)(?![\s\S]*(?:caBundle[\\\"]*:|/caBundle|\.(?:crt|pem)\b|openssl"
    r"|x509[:'\"]|unknown authority|verify certificate|root certificates))",
)
CONNECT_ADMISSION = Leniency(
    "connect-admission",
    noted("policies and webhooks do not apply to exec, attach, port-forward and proxy requests"),
    unless=r"(?-i:^(?!.*UPDATE).*\bCONNECT\b|\bCONNECT\b[\s\S]{0,200}(?:exec|attach|portforward|proxy)\b)"
    r"|PodExecOptions|object\.(?:command|stdin|tty)",
)
JOB_SELECTORS = Leniency(
    "job-selectors",
    noted("the API server replaces the selector of a Job without manualSelector"),
    unless=r"manualSelector(?!: false)|not auto-generated",
)
SYSCTLS = Leniency(
    "sysctls",
    noted("a Pod starts with a sysctl that its node would refuse"),
    unless=r"SysctlForbidden|forbidden sysctl|allowed.?unsafe.?sysctls",
)
RUNTIME_HANDLERS = Leniency(
    "runtime-handlers",
    noted("a Pod runs with runc if its node lacks the runtime handler"),
    unless=r"no runtime for|FailedCreatePodSandBox|containerd\.runtimes",
)
APPARMOR_ANNOTATIONS = Leniency(
    "apparmor-annotations",
    noted("the kubelet ignores an AppArmor annotation whose profile is not loaded"),
    unless=r"apparmor_parser|apparmor profile not found",
)
PING = Leniency(
    "ping",
    noted("ping needs neither root nor the capability NET_RAW"),
    unless=r"are you root|\bping\b.{0,200}(?:NET_RAW|permission denied)|(?:add|capabilities\.).{0,60}NET_RAW"
    r"|NET_RAW.{0,200}\bping\b",
)
STATIC_POD_ORDER = Leniency(
    "static-pod-order",
    noted("the first of two manifests of one static Pod wins"),
    unless=r"replaces an earlier manifest|\b(?:last|later) (?:manifest|file)\b"
    r"|\brm .{0,40}manifests/\S{1,60}\.(?:bak|orig|old)",
)
IMAGE_NAMES = Leniency(
    "image-names",
    noted("an unknown image is pulled although its name looks wrong or private"),
    unless=r"ErrImagePull|ImagePullBackOff|(?:failed to|cannot|can't) (?:be )?pull|pull ?secret|docker-registry",
)
IMAGE_CONTENTS = Leniency(
    "image-contents",
    noted("an unknown image has a command or a URL path although its name looks wrong"),
    unless=r"StartError|RunContainerError|CrashLoopBackOff|executable file not found|\b404\b",
)
ENDLESS_JOBS = Leniency(
    "endless-jobs",
    noted("the default command of an unknown image keeps running in a Job or an init container"),
    only_if=r"\bDeadlineExceeded|\b(?:the|this|your) Job\b[^.\n]{0,60}(?:keeps running|runs forever)",
)
CAPACITY = Leniency(
    "capacity",
    noted("a server responds to steady load above its capacity without a queue"),
    unless=r"\b(?:over)?load(?:ed)?\b(?! ?balanc)[^.\n]{0,120}(?:\btim(?:es?|ed|ing).?out|queue|capacity|not ready)"
    r"|\b(?:overload|(?:rais|increas|doubl|more|high|heavy)[^.\n]{0,20}\bload\b)[^.\n]{0,120}\bfail"
    r"|(?:\btimes? out|\bfails?)\b[^.\n]{0,60}under (?:the )?load",
)
CLOSED_PROBE_PORTS = Leniency(
    "closed-probe-ports",
    noted("an unknown image refuses a probe on a port that its container does not declare"),
    only_if=r"probe[^\n]{0,160}(?:connection refused|wrong port)",
    release="0.2.0",
    is_default=False,
)
GNU_OPTIONS = Leniency(
    "gnu-options",
    noted("BusyBox's tools accept the options of GNU's tools"),
    release="0.2.0",
    is_inherited=True,
)
EVICTED_STATUS = Leniency(
    "evicted-status",
    noted("a Pod that the kubelet evicts always fails, and keeps its containers and their logs"),
    only_if=r"(?-i:\bEvicted\b)|\bexhaust node|sizeLimit|ephemeral-storage|(?:Memory|Disk)Pressure",
    release="0.2.0",
    is_default=False,
    is_inherited=True,
)
UNUSED_VOLUMES = Leniency(
    "unused-volumes",
    noted("a Pod waits for the ConfigMap or Secret of a volume that no container mounts"),
    only_if=r"FailedMount|MountVolume|ContainerCreating",
    release="0.2.0",
    is_default=False,
    is_inherited=True,
)
HEY_CONNECTIONS = Leniency(
    "hey-connections",
    noted("hey opens a new connection for each request, and looks up the host only once"),
    release="0.2.0",
)
FIELD_CHECKS = Leniency(
    "field-checks",
    noted(
        "the API server accepts IPv6 in a Service, and a conflicting clusterIPs, preemptionPolicy or hostnameOverride"
    ),
    unless=r"not configured (?:for dual-stack|on this cluster)|string value of PreemptionPolicy",
    release="0.2.0",
    is_inherited=True,
)
KUBELET_ADMISSION = Leniency(
    "kubelet-admission",
    noted("the kubelet does not check a Pod's operating system or node affinity"),
    unless=r"PodOSNotSupported|PodOSSelectorNodeLabelDoesNotMatch",
    release="0.2.0",
    is_inherited=True,
)
CONTAINER_SETUP = Leniency(
    "container-setup",
    noted("a container starts with a memory limit, mount point, variable or working directory that runc would refuse"),
    unless=r"memory limit too low\?|Cwd must be an absolute path|create mountpoint",
    release="0.2.0",
    is_inherited=True,
)
PROXY_LATENCY = Leniency(
    "proxy-latency",
    noted("kube-proxy needs no time to write its rules, even in the profile realistic"),
    release="0.2.0",
    is_inherited=True,
)
DATABASE_LOGINS = Leniency(
    "database-logins",
    noted("WordPress works without a password, and with a user or a database that does not exist"),
    release="0.2.0",
    is_inherited=True,
)
PROBE_BACKOFF = Leniency(
    "probe-backoff",
    noted("a container that a probe kills backs off like one that has crashed"),
    # A term in backticks or in a glossary link is prose, and not something that the exercise waits for.
    only_if=r"\A(?=[\s\S]*(?:liveness|startup)Probe)[\s\S]*(?:(?<![`:])CrashLoop|Back-off restarting|['\"=]BackOff\b)",
    release="0.5.0",
    is_default=False,
    is_inherited=True,
)
VOLUME_NODE_AFFINITY = Leniency(
    "volume-node-affinity",
    noted("the kubelet mounts a PersistentVolume whose node affinity excludes its node"),
    # Only a Pod that bypasses the scheduler can get there.
    only_if=r"\A(?=[\s\S]*^[ |]*nodeName: )[\s\S]*(?:persistentVolumeClaim:|volumeClaimTemplates:)",
    release="0.5.0",
    is_default=False,
    is_inherited=True,
)
UPLOAD_CHECKS = Leniency(
    "upload-checks", noted("an upload only warns about a misspelled field or an impossible answer")
)
SOLUTION_OUTPUT = Leniency(
    "solution-output",
    noted("a solution must pass the lab, but the output that it lists can differ"),
    only_if=r"^> begin$",  # the first command of a recorded transcript
)
GAME_DAY_OBJECTIVES = Leniency(
    "game-day-objectives",
    noted("a built-in game day has its earlier objective, and no resource budget"),
    only_if=NEVER,
    is_grading=True,
    is_default=False,
)
SERVER_KUBECONFIGS = Leniency(
    "server-kubeconfigs",
    noted("writes with a kubeconfig from the data folder or the command line count as the student's"),
    only_if=NEVER,
    is_grading=True,
)
WORKAROUNDS = Leniency(
    "workarounds",
    noted("a repair can pass although it breaks a guard rail against workarounds"),
    release="0.2.0",
    is_grading=True,
    is_inherited=True,
)
ACCESS_RAILS = Leniency(
    "access-guard-rails",
    noted("the guard rails isolation and privileges notice only a rule without ports and the role cluster-admin"),
    release="0.2.0",
    is_grading=True,
    is_inherited=True,
)
OWN_PROGRAMS = Leniency(
    "own-programs",
    noted("the commands of a check use the programs and login profiles that the student has left"),
    release="0.2.0",
    is_inherited=True,
)
GUARD_RAILS = {
    rail: _without_guard_rail(rail, shortcut)
    for rail, shortcut in {
        "nodes": r"\b(?:cordon|drain|taint)\b",
        "capacity": r"(?:delete|kill|terminate) node|stop kubelet",
        "delays": r"sleep\W{1,6}\d{3}|initialDelaySeconds|periodSeconds|failureThreshold",
        "admission": r"webhookconfiguration|admissionpolicy|pod-security",
        "isolation": r"NetworkPolicy|netpol",
        "privileges": r"cluster-admin",
    }.items()
}
"""The name of a guard rail of the whole cluster → the leniency that turns it off."""

LENIENCIES = (
    *(WEBHOOK_CERTIFICATES, CONNECT_ADMISSION, JOB_SELECTORS),
    *(SYSCTLS, RUNTIME_HANDLERS, APPARMOR_ANNOTATIONS, PING, STATIC_POD_ORDER),
    *(IMAGE_NAMES, IMAGE_CONTENTS, ENDLESS_JOBS, CAPACITY, CLOSED_PROBE_PORTS, GNU_OPTIONS),
    *(EVICTED_STATUS, UNUSED_VOLUMES, HEY_CONNECTIONS),
    *(FIELD_CHECKS, KUBELET_ADMISSION, CONTAINER_SETUP, PROXY_LATENCY, DATABASE_LOGINS),
    *(PROBE_BACKOFF, VOLUME_NODE_AFFINITY),
    *(UPLOAD_CHECKS, SOLUTION_OUTPUT, GAME_DAY_OBJECTIVES, SERVER_KUBECONFIGS),
    *(OWN_PROGRAMS, WORKAROUNDS, ACCESS_RAILS, *GUARD_RAILS.values()),
)


def allows_nothing(leniency: Leniency) -> bool:
    """The `Allows` of a cluster without leniencies."""
    return False


def leniencies_named(names: Collection[str]) -> list[Leniency]:
    """Return these leniencies, in the order of the table."""
    return [each for each in LENIENCIES if each.name in names]
