"""Who takes part: opening a class, joining by its code and a name, coming back with a word, leaving with everything.

The clusters of a class are guests of their machine (`core.models.limits`): each is a copy of the class's own, which is one.
"""

import re
import secrets

from django.contrib.auth.models import User
from django.db import IntegrityError, transaction

from core.classroom.tries import Tries
from core.dashboard import gallery
from core.dashboard.people.visitor import STUDENT
from core.engine import clusters, copies
from core.engine.checkpoint import take
from core.engine.clock import WallClock
from core.engine.control import pause, resume
from core.journal.events import Continued
from core.labs.lab import Lab
from core.labs.shelf import lab_named
from core.labs.sitting import Sitting
from core.language import marked, tr
from core.models import Classroom, Cluster, LabRun, Student

LETTERS = "ABCDEFGHJKMNPQRSTUVWXYZ23456789"  # none that another looks like
CODE = 5  # characters: 28 million codes
WORDS = [
    "amber",
    "anchor",
    "arrow",
    "aspen",
    "badge",
    "basil",
    "beacon",
    "birch",
    "bishop",
    "bronze",
    "candle",
    "canyon",
    "cedar",
    "cello",
    "cherry",
    "cobalt",
    "copper",
    "coral",
    "cricket",
    "crystal",
    "dolphin",
    "ember",
    "falcon",
    "feather",
    "fiddle",
    "flint",
    "forest",
    "fossil",
    "garnet",
    "ginger",
    "glacier",
    "granite",
    "harbor",
    "hazel",
    "heron",
    "indigo",
    "island",
    "ivory",
    "jasmine",
    "juniper",
    "kettle",
    "lantern",
    "lemon",
    "lilac",
    "linen",
    "lotus",
    "magnet",
    "maple",
    "marble",
    "meadow",
    "mint",
    "nectar",
    "nutmeg",
    "oak",
    "olive",
    "onyx",
    "opal",
    "orchid",
    "otter",
    "pebble",
    "pepper",
    "pine",
    "plum",
    "poppy",
    "prism",
    "quartz",
    "quill",
    "raven",
    "reed",
    "river",
    "robin",
    "saffron",
    "sage",
    "sandal",
    "satin",
    "sierra",
    "silver",
    "slate",
    "sparrow",
    "spruce",
    "stone",
    "sunset",
    "thistle",
    "thunder",
    "tiger",
    "topaz",
    "tulip",
    "valley",
    "velvet",
    "violet",
    "walnut",
    "willow",
    "winter",
    "zephyr",
]
NAME_MAX = 40
STUDENTS_MAX = 200

UNKNOWN = marked("there is no class {code}; look at the code once more")
CLOSED = marked("the class {code} is over")
FULL = marked("a class has at most {most} students")
NO_NAME = marked("say who you are, in at most {most} characters")
TOO_OFTEN = marked("too many tries with the word of {name}; wait a minute")
TAKEN = marked("somebody is called {name} already; come back with your word, or take another name")
WRONG_WORD = marked("this is not the word of {name}")


_guesses = Tries(10)  # at a student's word, whoever tries


class NotJoined(ValueError):
    """It cannot be; the message says why."""


def open_class(lab: Lab, teacher: User | None = None) -> Classroom:
    """A class for a lab, with a cluster that is the model of everybody's."""
    code, other = ("".join(secrets.choice(LETTERS) for _ in range(CODE)) for _ in range(2))
    start = lab.beginning
    template = clusters.create(  # not called by the code: names are seen by who may not join
        f"class-{other.lower()}", members=start.members, workers=start.workers, profile=start.profile, seed=1
    )
    gallery.furnish(template, start.objects)
    template.guest = True
    template.save(update_fields=["guest"])
    return Classroom.objects.create(
        code=code, lab=lab.name, teacher=teacher, template=template, opened=WallClock().wall()
    )


def class_of(code: str) -> Classroom:
    """An open class by its code, however it was typed. Raises NotJoined."""
    wanted = re.sub(r"[^A-Z0-9]", "", code.upper())
    found = Classroom.objects.filter(code=wanted).first()
    if found is None:
        raise NotJoined(tr(UNKNOWN, code=code))
    if found.closed is not None:
        raise NotJoined(tr(CLOSED, code=wanted))
    return found


def join(classroom: Classroom, name: str, word: str = "") -> Student:
    """A student with a cluster; with the right `word` the one who was here before. Raises NotJoined."""
    name = " ".join(name.split())
    if not name or len(name) > NAME_MAX:
        raise NotJoined(tr(NO_NAME, most=NAME_MAX))
    known = classroom.students.filter(name__iexact=name).first()
    if known is not None:
        if not word:
            raise NotJoined(tr(TAKEN, name=known.name))
        _check_word(known, word)
        return known
    if classroom.students.count() >= STUDENTS_MAX:
        raise NotJoined(tr(FULL, most=STUDENTS_MAX))
    now = WallClock().wall()
    word = f"{secrets.choice(WORDS)} {secrets.choice(WORDS)}"
    try:
        with transaction.atomic():
            student = Student.objects.create(classroom=classroom, name=name, word=word, joined=now, seen=now)
    except IntegrityError:
        raise NotJoined(tr(TAKEN, name=name)) from None  # by somebody else, a moment ago
    student.cluster = cluster_for(classroom, student)
    student.save(update_fields=["cluster"])
    return student


def _check_word(student: Student, word: str) -> None:
    """There are nine thousand. Raises NotJoined."""
    if _guesses.are_spent(student.pk):
        raise NotJoined(tr(TOO_OFTEN, name=student.name))
    if not secrets.compare_digest(student.word.encode(), word.strip().lower().encode()):
        _guesses.note(student.pk)
        raise NotJoined(tr(WRONG_WORD, name=student.name))


def cluster_for(classroom: Classroom, student: Student) -> Cluster:
    """A copy of the class's cluster, with the lab begun in it."""
    template, lab = classroom.template, lab_named(classroom.lab)
    assert template is not None, "a class lives as long as its cluster"
    how = Continued("fork", template.name, STUDENT)
    cluster = copies.begin(take(template), f"{template.name}-{student.pk}", how, template)
    Sitting(LabRun.objects.create(cluster=cluster, lab=lab.name), lab)
    if classroom.frozen:
        pause(cluster)
    return cluster


def freeze(classroom: Classroom, *, frozen: bool) -> None:
    """Stop all clocks, so that everybody listens, or let them run again."""
    classroom.frozen = frozen
    classroom.save(update_fields=["frozen"])
    for student in classroom.students.exclude(cluster=None).select_related("cluster"):
        assert student.cluster is not None
        (pause if frozen else resume)(student.cluster)


def close(classroom: Classroom) -> None:
    """The class is over: nobody joins any more, and all clocks stand. What was done stays until it is deleted."""
    classroom.closed = WallClock().wall()
    classroom.save(update_fields=["closed"])
    for cluster in Cluster.objects.filter(student__classroom=classroom):
        pause(cluster)


def delete(classroom: Classroom) -> None:
    """With all that is kept of its students."""
    template = classroom.template
    for student in classroom.students.select_related("cluster"):
        forget(student)
    classroom.delete()
    if template is not None:
        clusters.delete(template)


def forget(student: Student) -> None:
    """Delete all that is kept about a student."""
    cluster = student.cluster
    student.delete()
    if cluster is not None:
        clusters.delete(cluster)
