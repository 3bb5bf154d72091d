"""The Django models, which hold all state that outlives a process.

- `Cluster` is one simulated cluster. Its row is also the cluster's lock.
- `ClusterObject` is the current state of a Kubernetes object. `Revision` is a committed change: both an MVCC version
  and the payload of a Raft entry. `EtcdMember` is a member's disk.
- `Component` and `Fault` record what runs and what is broken. `Failure` records an error in the simulator's own control
  loops.
- `Sandbox`, `Container`, `Image` and `VolumeContent` are node state that the API server cannot see.
- `SavedCheckpoint`, `ChaosExperiment` and `Prediction` are checkpoints, chaos experiments and predictions.
- `TimedFault` is a fault that an instructor has added to a student's cluster.
- `ResilienceRun` is a resilience report that a user ran from the dashboard.
- `Home` and `HomeFile` are a learner's files in the terminal. `StoredKit` holds the files of a course.
- `WebhookCall` and `AuditBatch` carry a call of an admission webhook and audit events to the worker that runs the nodes.
- `ImageRecord` holds the images that a learner builds.
- `campus.py` has the logins through OpenID Connect and LTI, and the outbox of scores.
- `GradeChange` and `TotalChange` are the history of grades.
- `ArchivedRun` is the result of a run whose cluster was deleted.
- `Review` keeps *Continue* from offering the same review twice.
- `FrozenSubmission` is a copy of the work that a student has handed in. `StudentCommand` logs commands for it.
- `LiveDrill`, `Team` and `TeamMember` are a drill that a class handles in teams.
- `WatchedCommand` is a command that a student's teammates and the staff can read. `Projection` shows them to the room.
- `AttemptedValue` is a value that a user has tried to write to a Secret.
- `ExerciseDraft` is a lab, drill or demo that an instructor writes in the browser.
- `UpgradeStep` is a conversion of stored data that a migration has requested.
- `FormerVersion` has the hashes of a converted exercise. `ExerciseProof` has the steps that fail since an upgrade.
- `ServerLoad` and `WaitingStudent` record that the instance is over capacity, and who waits for a cluster.

`limits.py` sets the resource limits of one cluster. `cluster_ownership.py` finds its class, student or team.

Start with: `cluster.py`.
"""

from django.db.backends.signals import connection_created

from core.lib.impairments import PARTITION, Link, Links
from core.models.access import ApiToken, ViewLink, maker
from core.models.audit import AuditBatch
from core.models.campus import Identity, IdentityProvider, OutgoingScore, ResourceLink, VerifiedLogin
from core.models.challenges import ChallengeRun
from core.models.checkpoints import SavedCheckpoint
from core.models.classroom import Assignment, AssignmentWork, Course, Enrollment, OtherCluster, Week
from core.models.cluster import Cluster, RoleState
from core.models.commands import StudentCommand, UserCommand
from core.models.drafts import ExerciseDraft
from core.models.drills import DrillEvent, Exam, ExamTask
from core.models.etcd import ClusterObject, EtcdMember, Revision
from core.models.failures import Failure
from core.models.faults import (
    DELAY,
    DISABLED,
    DRIFT,
    DROP,
    HOLD,
    JITTER,
    KILL_POD,
    LAPSES,
    LOAD,
    LOSS,
    NO_PREVOTE,
    NODES_MAX,
    ONE_WAY,
    RELIST,
    SHORTAGE,
    SLOW_DISK,
    TAKEN_OVER,
    Component,
    Fault,
    api_state,
    cut_among,
    wire_of,
)
from core.models.fields import adapt_text
from core.models.grades import ArchivedRun, GradeChange, Review, TotalChange
from core.models.homes import Home, HomeFile, StudentHome
from core.models.images import ImageRecord
from core.models.journal import JournalEntry
from core.models.kits import StoredKit
from core.models.labs import DemoRun, Edition, ExperimentRun, LabRun
from core.models.live_drills import LiveDrill, Team, TeamMember
from core.models.load import ServerLoad, WaitingStudent
from core.models.node import NODE_DISK, Container, Image, KernelTable, LogChunk, Sandbox, VolumeContent
from core.models.polls import OwnPoll, Vote
from core.models.resilience import ResilienceRun
from core.models.secret_attempts import AttemptedValue
from core.models.staff import Upload
from core.models.states import ProxyMode, State
from core.models.submissions import FrozenSubmission, latest_submission
from core.models.trials import ChaosExperiment, Prediction, TimedFault
from core.models.upgrades import ExerciseProof, FormerVersion, UpgradeStep
from core.models.watched_commands import Projection, WatchedCommand
from core.models.webhooks import WebhookCall

connection_created.connect(adapt_text)

__all__ = [
    "DELAY",
    "DISABLED",
    "DRIFT",
    "DROP",
    "HOLD",
    "JITTER",
    "KILL_POD",
    "LAPSES",
    "LOAD",
    "LOSS",
    "NODES_MAX",
    "NODE_DISK",
    "NO_PREVOTE",
    "ONE_WAY",
    "PARTITION",
    "RELIST",
    "SHORTAGE",
    "SLOW_DISK",
    "TAKEN_OVER",
    "ApiToken",
    "ArchivedRun",
    "Assignment",
    "AssignmentWork",
    "AttemptedValue",
    "AuditBatch",
    "ChallengeRun",
    "ChaosExperiment",
    "Cluster",
    "ClusterObject",
    "Component",
    "Container",
    "Course",
    "DemoRun",
    "DrillEvent",
    "Edition",
    "Enrollment",
    "EtcdMember",
    "Exam",
    "ExamTask",
    "ExerciseDraft",
    "ExerciseProof",
    "ExperimentRun",
    "Failure",
    "Fault",
    "FormerVersion",
    "FrozenSubmission",
    "GradeChange",
    "Home",
    "HomeFile",
    "Identity",
    "IdentityProvider",
    "Image",
    "ImageRecord",
    "JournalEntry",
    "KernelTable",
    "LabRun",
    "Link",
    "Links",
    "LiveDrill",
    "LogChunk",
    "OtherCluster",
    "OutgoingScore",
    "OwnPoll",
    "Prediction",
    "Projection",
    "ProxyMode",
    "ResilienceRun",
    "ResourceLink",
    "Review",
    "Revision",
    "RoleState",
    "Sandbox",
    "SavedCheckpoint",
    "ServerLoad",
    "State",
    "StoredKit",
    "StudentCommand",
    "StudentHome",
    "Team",
    "TeamMember",
    "TimedFault",
    "TotalChange",
    "UpgradeStep",
    "Upload",
    "UserCommand",
    "VerifiedLogin",
    "ViewLink",
    "VolumeContent",
    "Vote",
    "WaitingStudent",
    "WatchedCommand",
    "WebhookCall",
    "Week",
    "api_state",
    "cut_among",
    "latest_submission",
    "maker",
    "wire_of",
]
