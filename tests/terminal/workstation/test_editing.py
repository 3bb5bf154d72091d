"""The editors, the pager, the history and job control, on the workstation, on a node and in a Pod."""

import pytest

from core.linux.kernel.jobs import STOPPED
from core.terminal.workstation.history_expansion import ExpansionError, expand
from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.terminal.workstation.learner import learner_at

HISTORY = ["kubectl get pods", "echo 'a b' > out", "cat a.yaml b.yaml"]
PLACES = {
    "true": "/home/learner/note",
    "ssh worker-1": "worker-1:/root/note",
    "kubectl exec -it box -- sh": "default/box:/root/note",
    "kubectl run own -it --image=alpine -- sh": "default/own:/root/note",
}


@pytest.fixture
def shell(transactional_db):
    with learner_at(with_pods()) as shell:
        yield shell


def test_history_expansion():
    expanded = {
        "sudo !!": "sudo cat a.yaml b.yaml",
        "vi !$ !^": "vi b.yaml a.yaml",
        "rm !*": "rm a.yaml b.yaml",
        "!1 -A; !ku": "kubectl get pods -A; kubectl get pods",
        "echo !-2:1": "echo 'a b'",
        'echo "it\'s !$"': 'echo "it\'s b.yaml"',
        "^cat^less": "less a.yaml b.yaml",
    }
    assert {line: expand(line, HISTORY) for line in expanded} == expanded
    for line in ("k get po -l '!app',a!=b", 'echo "Hi!" \\!! ', "[ ! -f x ]", "kill $!; ls [!a] ${!a}", "ls # !!"):
        assert expand(line, HISTORY) == line
    for line in ("!4", "!0", "!helm", "!!:7", "^x^y"):
        with pytest.raises(ExpansionError):
            expand(line, HISTORY)


def test_kubectl_edit_waits_and_patches(shell):
    shell.run("kubectl create cm a --from-literal=k=old; kubectl create cm b --from-literal=k=old")
    assert "DONE" not in shell.run("kubectl edit cm a && echo DONE").out
    assert shell.editing.keys == "vim"
    shell.new_tab().run("kubectl label cm a other=change")
    assert shell.save(shell.editing.text.replace("k: old", "k: new")) == ("configmap/a edited\nDONE\n", 0)
    assert shell.run("kubectl get cm a -o jsonpath='{.data.k} {.metadata.labels.other}'").out == "new change"
    shell.run("EDITOR=vi KUBE_EDITOR='/usr/bin/nano -w' kubectl edit cm a")
    assert shell.editing.keys == "nano"
    assert shell.quit() == ("Edit cancelled, no changes made.\n", 0)
    both = shell.run("EDITOR='sed -i s/old/new/' kubectl edit cm a b -o json")
    assert both == ("configmap/a skipped\nconfigmap/b edited\n", 0)
    assert shell.run("EDITOR=false kubectl edit cm") == ('error: there was a problem with the editor "false"\n', 1)
    assert shell.run("ls /tmp").out == ""
    assert "Forbidden" in shell.run("kubectl edit cm a --as visitor").out
    assert "name was changed" in shell.run("EDITOR='sed -i s/name:.a/name:\\ c/' kubectl edit cm a").out


def test_a_rejected_edit_opens_again_and_then_stays_in_tmp(shell):
    shell.run("kubectl edit pod web")
    path, text = shell.editing[:2]
    shell.save(text + "a: [\n")
    assert "# The edited file had a syntax error" in shell.editing.text
    shell.save(text + "bogus: 1\n")
    assert 'unknown field "bogus"' in shell.editing.text
    assert (
        'error: pods "web" is invalid' in shell.save(text.replace("restartPolicy: Always", "restartPolicy: Never")).out
    )
    assert '# pods "web" was not valid:\n# * spec: Forbidden: pod updates may not' in shell.editing.text
    kept = f'A copy of your changes has been stored to "{path}"\nerror: Edit cancelled, no valid changes were saved.\n'
    assert shell.quit() == (kept, 1)
    assert shell.run("kubectl replace --force -f /tmp/kubectl-edit-*.yaml").out.endswith("pod/web replaced\n")


def test_every_place_has_the_same_editing(shell):
    for place, path in PLACES.items():
        tab = shell.new_tab()
        tab.run(place)
        tab.run("cd; echo 'set sw=4' > .vimrc")
        tab.run("vi +3 note")
        assert tab.editing == (path, "", "vim", ("set sw=4", "3"), "" if ":" in path else "vi +3 note", False)
        assert "[1]+  Stopped                 vi +3 note" in tab.quit(STOPPED).out, place
        tab.run("fg")
        assert tab.loop.run(tab.terminal.save(tab.editing.path, "", ".vimrc")) == "File exists", place
        tab.save("Grüße\x1b[2J\n")
        assert (tab.complete("cat no"), tab.complete("hostnam")[0]) == (["note"], "hostname"), place
        tab.run("cat note | less")
        assert tab.paged == "Grüße␛[2J\n", place
        tab.quit()
        assert tab.run("less note | wc -l").out.split()[0] == "1", place
        assert "  vi +3 note" in tab.run("history | grep vi.+").out, place
        assert "a\tb" in tab.run("cat <<EOF | tr xy ab\nx\ty\nEOF").out, place


def test_each_place_has_its_own_history(shell):
    shell.run("echo here")
    assert shell.run("!! too") == ("echo here too\nhere too\n", 0)
    assert shell.run("!none").out == "bash: !none: event not found\n"
    assert "worker-1\r\n" in shell.run("ssh worker-1\nhostname\nexit").out
    shell.run("ssh worker-1")
    assert shell.history == ["hostname", "exit"]
    assert shell.run("sudo !h").out.startswith("sudo hostname\nworker-1\r\n")
    assert shell.run("ssh worker-1").out.endswith("root@worker-1:~# ")
    assert shell.complete("ls /etc/kubern") == ["/etc/kubernetes/"]


def test_editing_in_a_container_of_docker(shell):
    shell.run("docker run -d --name idle alpine sleep 999")
    for command in ("docker exec -it idle sh", "docker run -it --rm alpine sh"):
        shell.run(command)
        shell.run("vi note")
        shell.save("saved\n")
        assert shell.run("cat note").out.startswith("saved\r\n")
        assert shell.run("exit").status == 0


def test_a_container_cannot_use_the_learners_ssh(shell):
    shell.run("kubectl exec -it box -- sh")
    assert shell.run("cp /bin/vi /tmp/ssh; /tmp/ssh worker-1 hostname; echo $?").out.startswith("1\r\n")


def test_ctrl_z_bg_and_fg(shell):
    shell.run("kubectl port-forward pod/web 8080:80", until="Forwarding")
    assert shell.suspend().status == STOPPED
    shell.interrupt()
    assert shell.run("jobs").out == "[1]+  Stopped                 kubectl port-forward pod/web 8080:80\n"
    shell.run("bg")
    shell.interrupt()
    assert "Welcome to nginx" in shell.run("curl -s localhost:8080").out
    shell.run("sleep 999 | cat &")
    for command in ("sleep 999 | cat", "port-forward"):
        shell.run("fg", until=command)
        assert shell.interrupt().status == 130
    assert shell.run("fg") == ("bash: fg: current: no such job\n", 1)
    shell.run("ssh worker-1\ncat")
    assert "Stopped" in shell.press("\x1a").out


def test_ctrl_c_ends_a_script_that_is_pid_1(shell):
    loop = "while true; do echo tick; sleep 1; done"
    shell.run(f"kubectl run t -it --rm --restart=Never --image=busybox -- sh -c '{loop}'", until="tick")
    assert shell.press("\x03").status == 130


def test_a_new_shell_repeats_only_the_editor(shell):
    lines = {
        "kubectl create cm a && kubectl edit cm a > log; echo done": "kubectl edit cm a",
        'nano "$(echo x >> log; echo "a;b")" && rm log': "nano 'a;b'",
        "for f in a; do touch $f; nano $f; done": "nano a",
        "bash -c 'touch b; nano b'": "nano b",
        "kubectl get cm a -o yaml | kubectl edit -f -": "",
    }
    for line, repeated in lines.items():
        shell.run(line)
        assert shell.editing.reopen == repeated
        shell.quit()


def test_editor_names_a_missing_directory(shell):
    result = shell.run("nano site/prod/kustomization.yaml")
    assert result.status == 1
    assert "the directory site/prod does not exist" in result.out
    shell.run("mkdir -p site/prod; nano site/prod/kustomization.yaml")
    assert shell.editing.keys == "nano"


def test_shell_in_a_container_says_why_it_has_no_kubectl(shell):
    assert "cluster-viz" not in shell.run("kubectl exec box -- sh -c 'kubectl get pods'").out
    shell.run("kubectl exec -it box -- sh")
    assert "this shell runs in a container" in shell.run("kubectl get pods").out
