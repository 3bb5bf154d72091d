"""Commands as tutorials print them."""

import pytest

from core.terminal.kubectl.cli.line import NO_SHELL, Refused, read

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    "typed",
    [
        "$ kubectl get pods",
        "  $\u00a0kubectl get pods\n",
        "kubectl get pods # what's running; all of it | more",
        "# List them\n\n$ kubectl get pods\n# done",
        "kubectl get \\\n  pods",
        "kubectl \\ \r\n  get po\\\nds \\\n  # the end",
        'kubectl get "po\\\nds"',
    ],
)
def test_prompt_comments_and_continuations_are_dropped(typed):
    assert read(typed) == (("kubectl", "get", "pods"), None)


@pytest.mark.parametrize(
    ("typed", "word"),
    [("a#b", "a#b"), ("'a # b'", "a # b"), ("\\#a", "#a"), ("a\\ #b", "a #b"), ("'a\\\nb'", "a\\\nb"), ("$", "$")],
)
def test_quoted_and_inner_signs_stay(typed, word):
    assert read(f"kubectl {typed}").words == ("kubectl", word)


def test_a_here_document_stays_as_it_is():
    typed = "$ kubectl apply \\\n -f - <<EOF # a pod\n# it's \\\n$ a\nEOF\n# done"
    assert read(typed) == (("kubectl", "apply", "-f", "-"), "# it's \\\n$ a\n")


def test_a_comment_hides_no_second_command():
    with pytest.raises(Refused) as error:
        read("kubectl get pods # \\\nkubectl get nodes")
    assert str(error.value) == NO_SHELL
