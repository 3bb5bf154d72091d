"""Which commands can print a value in a form that no search finds."""

import pytest

from core.teaching.classes.watching.rewriting import effect_of, rewritten_names


@pytest.mark.parametrize(
    "command",
    [
        "kubectl get pods -o wide 2>&1 | grep -v Running | head -n 3",
        "kubectl describe pod $(kubectl get pods -o name | tail -1) && curl -s 'web/?a=1&b=2'",
        "watch -n 1 kubectl get pods",
        "for pod in a b; do kubectl exec $pod -- cat /etc/hosts; done",
        "kubectl apply -f - <<EOF\nkind: Pod # it's | rev\nEOF\nls",
        "worker-1# sudo systemctl status kubelet",
        "ssh worker-1 journalctl -u kubelet",
        "NAME=web; echo ${NAME} \\\n done",
        "kubectl get deploy web -o jsonpath='{.spec.template.spec}'",
    ],
)
def test_common_commands_print_verbatim(command):
    assert not effect_of(command).rewrites


@pytest.mark.parametrize(
    "command",
    [
        "cat a | fold -w 3",
        "cat a|rev",
        "ls\nxxd a",
        'echo "$(tr a-z A-Z < a)"',
        'echo "$(echo "$(rev a)")"',
        "cat <<EOF\n`rev a`\nEOF",
        "echo ${WORD:0:5}",
        "grep -io '^....' a",
        "head -c 5 a",
        "kubectl get secret db -o go-template='{{slice .data.a 1}}'",
        "kubectl exec web -- sh -c 'echo $WORD | rev'",
        "kubectl exec web -- sed s/a/b/ /etc/secret/a",
        "ssh worker-1 'cat a | rev'",
        "default/web# od -c a",
        "./script.sh",
        "some-alias",
        "echo 'cut short…",
    ],
)
def test_other_commands_can_rewrite(command):
    assert effect_of(command).rewrites


def test_a_rewritten_value_is_followed_through_files_and_variables():
    commands = ["ls > plain", "rev a > /tmp/first 2>/dev/null", "WORD=$(cat /tmp/first)", "echo $WORD | tee second"]
    assert rewritten_names(commands) == {"first", "WORD", "second"}
