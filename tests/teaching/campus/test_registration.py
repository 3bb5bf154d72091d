"""`manage.py campus` refuses settings that would let a login open another person's work."""

import pytest
from django.core.management import CommandError, call_command

from core.models import IdentityProvider
from core.teaching.campus import oidc, registration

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


def test_a_platform_keeps_the_options_that_are_not_given():
    given = ("--student-id-claim=custom.id", "--score-origin=https://school.example", "--token-audience=sso")
    plain = register().options
    assert register(*given).options == register().options != plain
    assert register("--student-id-claim=", "--score-origin=", "--token-audience=").options == plain


def test_a_student_id_is_editable_until_the_operator_says_otherwise(capsys):
    for options, is_warned in (
        (["--student-id-claim=lis.person_sourcedid"], True),
        (["--student-id-is=locked"], False),
        ([], False),
        (["--student-id-claim=custom.id"], True),
    ):
        register(*options)
        assert ("Moodle" in capsys.readouterr().err) == is_warned


@pytest.fixture
def register_oidc(monkeypatch):
    document = dict.fromkeys(["issuer", *registration.ENDPOINTS.values()], "https://login.example")
    monkeypatch.setattr(registration, "fetch_json", lambda url: document)

    def run(*more):
        call_command("campus", "oidc", "Campus", "--issuer=https://login.example", "--client-id=tool", *more)
        return IdentityProvider.objects.get()

    return run


def test_a_provider_keeps_its_options_and_the_secret_of_the_same_client(register_oidc, tmp_path):
    (file := tmp_path / "secret").write_text("word")
    first = register_oidc(f"--secret-file={file}", "--scope=campus", "--student-id-claim=number")
    assert (register_oidc().secret, register_oidc().options) == ("word", first.options)
    assert register_oidc("--client-id=new").secret == ""


def test_a_username_is_accepted_with_a_warning_and_cannot_be_locked(register_oidc, capsys):
    register_oidc("--student-id-claim=preferred_username")
    assert "preferred_username" in capsys.readouterr().err
    with pytest.raises(CommandError, match="can change"):
        register_oidc("--student-id-is=locked")


def test_an_address_is_a_student_id_only_if_it_is_verified_in_the_hosted_domain(register_oidc):
    for option in ("--student-id-claim=email", "--hosted-domain=example.edu"):
        with pytest.raises(CommandError, match="--hosted-domain"):
            register_oidc(option)
    provider = register_oidc("--student-id-claim=email", "--hosted-domain=Example.edu")
    claims = {"email": "s007@example.edu", "email_verified": True, "hd": "example.edu"}
    assert provider.options["scopes"] == ["email"]
    assert oidc.student_id_in(provider, claims) == "s007@example.edu"
    for change in ({"email_verified": "false"}, {"hd": None}, {"hd": "other.example"}):
        assert oidc.student_id_in(provider, claims | change) == ""
