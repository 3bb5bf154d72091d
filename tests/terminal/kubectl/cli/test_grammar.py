"""What can be said in the terminal, and what is refused with a reason."""

import pytest

from core.terminal.kubectl.cli.allowlist import FORMATS, NO_PROGRAMS, PARTS, VERBS
from core.terminal.kubectl.cli.grammar import BAD_FORMAT, flags_of, parse_command
from core.terminal.kubectl.cli.line import NO_SHELL, OPEN_QUOTE, Refused, read

pytestmark = pytest.mark.quick

SAID = {
    "get po -Aw -o=yaml": ("get", "po", "--all-namespaces=true", "--watch=true", "--output=yaml"),
    "-n kube-system get pods": ("get", "pods", "--namespace=kube-system"),
    "get pods -l 'app in (a,b)'": ("get", "pods", "--selector=app in (a,b)"),
    "logs -f web": ("logs", "web", "--follow=true"),
    "delete pod a --wait=false": ("delete", "pod", "a", "--wait=false"),
    "apply -f - --dry-run": ("apply", "--filename=-", "--dry-run=unchanged"),
    "create cm a --from-literal a=1 --from-literal=b=2": (
        *("create", "cm", "a"),
        *("--from-literal=a=1", "--from-literal=b=2"),
    ),
    'run a --image=busybox -- sh -c "echo x > /y"': ("run", "a", "--image=busybox", "--", "sh", "-c", "echo x > /y"),
    "exec -it web -- sh": ("exec", "web", "--stdin=true", "--tty=true", "--", "sh"),
    "apply -Rf manifests": ("apply", "--recursive=true", "--filename=manifests"),
    "label pod a b- c=": ("label", "pod", "a", "b-", "c="),
}


@pytest.mark.parametrize(("typed", "words"), SAID.items(), ids=SAID)
def test_command_is_written_anew_in_one_spelling(typed: str, words: tuple[str, ...]) -> None:
    command = parse_command(read(typed).words)
    assert command.words == words
    assert parse_command(command.words) == command


REFUSED = {
    "get pods | grep web": NO_SHELL,
    "get pods > /tmp/pods": NO_SHELL,
    "get pods && get nodes": NO_SHELL,
    "get 'pods": OPEN_QUOTE,
    "get pods\nget nodes": NO_SHELL,
    "get pods -o xml": BAD_FORMAT.format(formats=", ".join(FORMATS)),
    "exec -f pod.yaml -- ls": "kubectl exec does not support -f",
    "gte pods": 'unknown command "gte" for "kubectl"',
    "get pods --ouput=yaml": "unknown flag: --ouput",
    "get pods -0 yaml": "unknown shorthand flag: '0' in -0",
    "config set-credentials me --exec-command=x": NO_PROGRAMS,
    "rollout": "kubectl rollout requires one of these subcommands: status",
    "get pods -o": "-o requires a value",
    "options": "kubectl options is not available in this terminal",
    "get pods --vmodule": "kubectl get does not support --vmodule in this terminal",
}


@pytest.mark.parametrize(("typed", "why"), REFUSED.items(), ids=REFUSED)
def test_refusal_says_why(typed: str, why: str) -> None:
    with pytest.raises(Refused) as refused:
        parse_command(read(typed).words)
    assert why in str(refused.value)


def test_text_follows_until_its_last_line() -> None:
    assert read("kubectl apply -f - <<EOF\nkind: Pod\nEOF").text == "kind: Pod\n"
    assert read("kubectl apply -f - <<'END'\na: |\n  EOF\nEND\n").text == "a: |\n  EOF\n"
    assert read("kubectl apply -f - <<EOF\nEOF").text == "\n"
    with pytest.raises(Refused, match="must end with a line that contains only EOF"):
        read("kubectl apply -f - <<EOF\nkind: Pod")


def test_letters_of_flags_mean_one_thing_in_each_verb() -> None:
    for verb, flags in VERBS.items():
        letters = [letter for part in f"{flags} namespace/n= v/v=".split() for letter in part.partition("/")[2][:1]]
        assert len(letters) == len(set(letters)), verb
        assert set(PARTS) <= set(VERBS)
        assert "-n" in flags_of(verb)
