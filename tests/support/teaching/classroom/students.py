"""Adds a student with a lab run to a class, without running a cluster."""

from core.models import Cluster, Component, Enrollment, LabRun


def seat(classroom, name):
    cluster = Cluster.objects.create(name=f"of-{Cluster.objects.count()}", clock_base=0, clock_anchor=0)
    LabRun.objects.create(cluster=cluster, lab="why-three", moved=100)
    Component.objects.create(cluster=cluster, target="scheduler", kind="scheduler", since=0)
    enrollment = Enrollment.objects.create(course=classroom.course, name=name)
    classroom.students.create(enrollment=enrollment, cluster=cluster, joined=1, seen=100)
