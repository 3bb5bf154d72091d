"""An instructor's own questions to a class, and their votes."""

from django.db import models

from core.lib.language import language
from core.models.classroom import Course, Enrollment
from core.models.fields import JSONField


class OwnPoll(models.Model):
    """A multiple-choice question that an instructor wrote. It earns no points."""

    class Phase(models.TextChoices):
        """At most one poll of a class is not `CLOSED`, and the room view shows that one."""

        CLOSED = "closed"
        OPEN = "open"
        RESPONSES = "responses"  # still open, so that students can change their votes after a discussion
        ANSWER = "answer"

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="own_polls")
    question = models.TextField()
    choices = JSONField(help_text="the text of each choice")
    correct = models.PositiveSmallIntegerField(null=True, help_text="index of the correct choice; null for an opinion")
    phase = models.CharField(max_length=10, choices=Phase, default=Phase.CLOSED)
    translations = JSONField(default=dict, blank=True, help_text="by language, each text with its translation")

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["course"], condition=~models.Q(phase="closed"), name="one_active_poll")
        ]
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.question

    @property
    def takes_votes(self) -> bool:
        """Whether students can vote, or change their votes."""
        return self.phase in (self.Phase.OPEN, self.Phase.RESPONSES)

    @property
    def translated_question(self) -> str:
        """The question in the reader's language. Only the poll of a live drill has translations."""
        return self._translated(self.question)

    @property
    def translated_choices(self) -> list[str]:
        """The choices in the reader's language."""
        return [self._translated(choice) for choice in self.choices]

    def _translated(self, text: str) -> str:
        translation: str = self.translations.get(language(), {}).get(text, text)
        return translation


class Vote(models.Model):
    """One student's choice in one poll."""

    poll = models.ForeignKey(OwnPoll, on_delete=models.CASCADE, related_name="votes")
    enrollment = models.ForeignKey(Enrollment, on_delete=models.CASCADE, related_name="votes")
    choice = models.PositiveSmallIntegerField(help_text="index in the poll's choices")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["poll", "enrollment"], name="one_vote_per_student")]

    def __str__(self) -> str:
        return f"vote in poll {self.poll_id}"
