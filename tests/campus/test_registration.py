"""`manage.py campus` refuses settings that would let a login open another person's work."""

import pytest
from django.core.management import CommandError, call_command

from core.models import IdentityProvider

pytestmark = pytest.mark.django_db(transaction=True)


def register(*more):
    urls = [f"--{name}=https://lms.example" for name in ("issuer", "authorization-url", "token-url", "keys-url")]
    call_command("campus", "lti", "Platform", "--client-id=tool", "--deployment=1", *urls, *more)
    return IdentityProvider.objects.get()


def test_a_platform_keeps_its_key_and_refuses_unsafe_changes():
    platform = register()
    platform.identities.create(subject="u1")
    for option, message in (
        ("--keys-url=http://lms.example", "must use HTTPS"),
        ("--student-id-claim=email", "lis.person_sourcedid"),
        ("--issuer=https://other.example", "is in use"),
    ):
        with pytest.raises(CommandError, match=message):
            register(option)
    assert register("--deployment=2").secret == platform.secret
