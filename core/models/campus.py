"""Logins through OpenID Connect and LTI, and the scores that go back to a learning platform."""

from django.conf import settings
from django.db import models

from core.models.classroom import Assignment, Enrollment, Week
from core.models.fields import JSONField


class IdentityProvider(models.Model):
    """An OpenID provider or a learning platform that the operator has registered."""

    class Kind(models.TextChoices):
        OIDC = "oidc"
        LTI = "lti"

    name = models.CharField(max_length=60, unique=True)
    kind = models.CharField(max_length=4, choices=Kind)
    issuer = models.TextField()
    client_id = models.TextField()
    secret = models.TextField(blank=True, help_text="the client secret, or for LTI our private key")
    authorization_url = models.TextField()
    token_url = models.TextField()
    keys_url = models.TextField()
    options = JSONField(default=dict, help_text="scopes, student ID claim, deployments and further endpoints")
    next_delivery = models.FloatField(null=True, help_text="wall-clock time of the next round; null without links")
    last_resync = models.FloatField(default=0, help_text="wall-clock time at which a round last read every gradebook")

    def __str__(self) -> str:
        return self.name

    @property
    def has_one_account_each(self) -> bool:
        """Whether a student cannot get a second account. With another OpenID provider, anyone may be able to sign up."""
        return self.kind == self.Kind.LTI or self.locks_student_id

    @property
    def locks_student_id(self) -> bool:
        """Whether the operator has confirmed that people cannot edit the student ID claim."""
        return bool(self.options.get("student_id_is") == "locked")


class Identity(models.Model):
    """Connects a provider's subject to one person in a class, or to one login."""

    class Basis(models.TextChoices):
        """Why the person has the entry in the class."""

        PROOF = "proof"  # its word, or a locked student ID
        CLAIM = "claim"  # a student ID or a name that the person may have edited
        NEW = "new"  # the person created it, and no roster has matched it

    provider = models.ForeignKey(IdentityProvider, on_delete=models.CASCADE, related_name="identities")
    subject = models.CharField(max_length=255, db_index=True)
    enrollment = models.ForeignKey(Enrollment, null=True, on_delete=models.CASCADE, related_name="identities")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.CASCADE, related_name="+")
    contexts = JSONField(default=list, help_text="the platform's courses from which the person has launched")
    basis = models.CharField(max_length=5, choices=Basis, default=Basis.PROOF)
    is_stale = models.BooleanField(
        default=False, help_text="unused since the client ID changed, which can change subjects"
    )

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["provider", "enrollment"], name="one_identity_per_enrollment"),
            models.UniqueConstraint(fields=["provider", "user"], name="one_identity_per_user"),
        ]

    def __str__(self) -> str:
        return f"{self.subject} at {self.provider}"


class VerifiedLogin(models.Model):
    """An accepted ID token. The row keeps its nonce from being used again, and its claims until the person is admitted."""

    provider = models.ForeignKey(IdentityProvider, on_delete=models.CASCADE, related_name="+")
    nonce = models.CharField(max_length=64, unique=True)
    expires = models.FloatField(help_text="wall-clock seconds")
    claims = JSONField(default=dict, help_text="empty once they are used")

    def __str__(self) -> str:
        return f"login {self.pk} at {self.provider}"


class ResourceLink(models.Model):
    """A link in a platform's course that opens either an assignment or a week."""

    provider = models.ForeignKey(IdentityProvider, on_delete=models.CASCADE, related_name="links")
    context = models.TextField(help_text="the IDs of the deployment and of the platform's course")
    key = models.CharField(max_length=255, help_text="the platform's ID of the link")
    assignment = models.ForeignKey(Assignment, null=True, on_delete=models.CASCADE, related_name="links")
    week = models.ForeignKey(Week, null=True, on_delete=models.CASCADE, related_name="links")
    line_item = models.TextField(
        blank=True, help_text="URL of the platform's grade column; empty if it takes no scores"
    )
    maximum_grade = models.FloatField(null=True, help_text="the value that the activity should have on the platform")
    is_outdated = models.BooleanField(
        default=False, help_text="the maximum grade has changed, and the instructor has not sent the scores again"
    )

    class Meta:
        constraints = [models.UniqueConstraint(fields=["provider", "context", "key"], name="one_link_per_key")]

    def __str__(self) -> str:
        return f"{self.key} at {self.provider}"

    @classmethod
    def in_course(cls, course_id: int) -> models.QuerySet[ResourceLink]:
        """Return the links to the assignments and weeks of a class."""
        return cls.objects.filter(models.Q(assignment__course=course_id) | models.Q(week__course=course_id))

    @property
    def target(self) -> Assignment | Week:
        """What the link opens, and whose grade it carries."""
        target = self.week or self.assignment
        assert target is not None
        return target

    def takes_score_of(self, person: Identity) -> bool:
        """Return whether the link has a grade column, in a course from which the person has launched."""
        return bool(self.line_item) and person.provider_id == self.provider_id and self.context in person.contexts


class OutgoingScore(models.Model):
    """The outbox: one person's newest score for one link, and whether the platform has it."""

    link = models.ForeignKey(ResourceLink, on_delete=models.CASCADE, related_name="scores")
    identity = models.ForeignKey(Identity, on_delete=models.CASCADE, related_name="scores")
    points = models.FloatField(null=True, help_text="null withdraws a score")
    maximum = models.FloatField()
    handed_in = models.FloatField(null=True, help_text="wall-clock time of the hand-in, if there is one to report")
    accepted_hand_in = models.FloatField(
        null=True, help_text="the `handed_in` that the platform has; 0 if it chose the date"
    )
    retry_at = models.FloatField(null=True, help_text="wall-clock time of the next attempt; null once it is sent")
    failures = models.PositiveIntegerField(default=0)
    error = models.TextField(blank=True)
    cause = models.CharField(max_length=20, blank=True, help_text="the kind of error, which selects its remedy")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["link", "identity"], name="one_score_per_link")]

    def __str__(self) -> str:
        return f"score {self.pk} for {self.link}"

    @property
    def is_new_submission(self) -> bool:
        """Whether the platform lacks this hand-in. Otherwise, only the points have changed."""
        return self.handed_in not in (None, self.accepted_hand_in)
