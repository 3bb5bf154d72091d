"""Adds identity providers, identities, links and the outbox of scores."""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    """The tables start empty."""

    dependencies = [
        ("core", "0038_image_records"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name="IdentityProvider",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("name", models.CharField(max_length=60, unique=True)),
                ("kind", models.CharField(choices=[("oidc", "Oidc"), ("lti", "Lti")], max_length=4)),
                ("issuer", models.TextField()),
                ("client_id", models.TextField()),
                ("secret", models.TextField(blank=True, help_text="the client secret, or for LTI our private key")),
                ("authorization_url", models.TextField()),
                ("token_url", models.TextField()),
                ("keys_url", models.TextField()),
                (
                    "options",
                    models.JSONField(
                        default=dict, help_text="scopes, student ID claim, deployments and further endpoints"
                    ),
                ),
                (
                    "next_delivery",
                    models.FloatField(help_text="wall-clock time of the next round; null without links", null=True),
                ),
            ],
        ),
        migrations.CreateModel(
            name="Identity",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("subject", models.CharField(db_index=True, max_length=255)),
                (
                    "contexts",
                    models.JSONField(
                        default=list, help_text="the platform's courses from which the person has launched"
                    ),
                ),
                (
                    "enrollment",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="identities",
                        to="core.enrollment",
                    ),
                ),
                (
                    "user",
                    models.ForeignKey(
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="+",
                        to=settings.AUTH_USER_MODEL,
                    ),
                ),
                (
                    "provider",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="identities",
                        to="core.identityprovider",
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="ResourceLink",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("context", models.TextField(help_text="the IDs of the deployment and of the platform's course")),
                ("key", models.CharField(help_text="the platform's ID of the link", max_length=255)),
                (
                    "line_item",
                    models.TextField(
                        blank=True, help_text="URL of the platform's grade column; empty if it takes no scores"
                    ),
                ),
                (
                    "assignment",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="links", to="core.classroom"
                    ),
                ),
                (
                    "provider",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="links", to="core.identityprovider"
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="OutgoingScore",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("points", models.FloatField(help_text="null withdraws a score", null=True)),
                ("maximum", models.FloatField()),
                (
                    "retry_at",
                    models.FloatField(help_text="wall-clock time of the next attempt; null once it is sent", null=True),
                ),
                ("failures", models.PositiveIntegerField(default=0)),
                ("error", models.TextField(blank=True)),
                (
                    "identity",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="scores", to="core.identity"
                    ),
                ),
                (
                    "link",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="scores", to="core.resourcelink"
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="VerifiedLogin",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("nonce", models.CharField(max_length=64, unique=True)),
                ("expires", models.FloatField(help_text="wall-clock seconds")),
                ("claims", models.JSONField(default=dict, help_text="empty once they are used")),
                (
                    "provider",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="+", to="core.identityprovider"
                    ),
                ),
            ],
        ),
        migrations.AddConstraint(
            model_name="identity",
            constraint=models.UniqueConstraint(fields=("provider", "enrollment"), name="one_identity_per_enrollment"),
        ),
        migrations.AddConstraint(
            model_name="identity",
            constraint=models.UniqueConstraint(fields=("provider", "user"), name="one_identity_per_user"),
        ),
        migrations.AddConstraint(
            model_name="resourcelink",
            constraint=models.UniqueConstraint(fields=("provider", "context", "key"), name="one_link_per_key"),
        ),
        migrations.AddConstraint(
            model_name="outgoingscore",
            constraint=models.UniqueConstraint(fields=("link", "identity"), name="one_score_per_link"),
        ),
    ]
