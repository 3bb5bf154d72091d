"""Lines that mean the same in every kind of script."""

PASSING = {
    "with and without a prompt": "> $ echo hi\nhi\n> echo ho\nho",
    "a file": "> file a/b.txt\n| it's $HOME\n|\n| grün\n> cat a/b.txt\nit's $HOME\ngrün",
    "variables and cd": "> A='x \"y'; B=(1 2); mkdir d; cd d\n> echo $A ${B[1]} $PWD; cd\nx \"y 2 /home/learner/d",
    "functions and aliases": "> f() { echo one; }; alias g='echo two'\n> f; g\none\ntwo",
    "options": "> set -f; umask 077\n> echo /e*; umask; set +f; umask 022\n/e*\n0077",
    "random numbers": "> R=$RANDOM\n> test $R != $RANDOM",
    "the previous directory": "> cd /etc; cd /tmp\n> cd -; cd\n/etc",
    "a redefined command": "> cd() { N=called; }; jobs() { cd; }\n> echo is ${N:-unset}; unset -f cd jobs\nis unset",
    "an exit status": "> sh -c 'exit 3'\nexit status 3\n> echo was $?\nwas 3",
    "a lasting redirection": "> exec >/dev/null 2>&1; A=kept\n> echo $A\nkept",
    "temporary files": "> echo kept > /tmp/a\n> cat /tmp/a; ls /tmp\nkept",
    "a name in input": """> let color = 'red'
> kubectl apply -f -
| {apiVersion: v1, kind: ConfigMap, metadata: {name: "{color}"}}
configmap/{color} created""",
    "a loop": "> for n in 1 2; do\n|   echo n$n\n| done\nn1\nn2",
    "a here-document": "> cat <<EOF | tr a b\n| aaa\n| EOF\nbbb",
    "a pasted here-document": "> cat <<EOF | wc -l\n> a\n\n# b\nEOF\n3",
    "a pasted backslash": "> echo a \\\n    b \\\n> c\na b c",
    "a continued line": "> echo a \\\n|   b\na b",
    "an expected error": "> kubectl get pod none\nError from server (NotFound): ... not found",
    "a variable in a fault": "> PART=scheduler\n> kill $PART\n> restart ${PART}\nscheduler was started",
    "a placeholder in a fault": "> pause LEADER\n> resume etcd-0",
    "a placeholder": "> echo LEADER\netcd-0",
    "a namespace": """> kubectl config set-context --current --namespace=kube-public
> kubectl get pods; kubectl config set-context --current --namespace=default
No resources found in kube-public""",
    "kubectl waits": """> kubectl create deployment web --image=nginx:1.27
> kubectl rollout status deployment/web
successfully rolled out
> kubectl get pods
web-7c5ddbdf54-x2vqp   1/1     Running   0          4m2s
> kubectl exec -i deploy/web -- cat
| piped
piped
> kubectl exec deploy/web -- cat none
No such file
> kubectl port-forward deploy/web 8080:80 &
> curl -s localhost:8080
Welcome to nginx
> $ kill %1
> ssh worker-1 hostname
worker-1""",
    "settle": "> kubectl run one --image=nginx:1.27\n> settle\n> kubectl get pod one\nRunning",
}

FAILING = {
    "wrong output": ("> echo web 3/3\nweb 7/7", "did not print 'web 7/7'"),
    "a mistyped program": ("> $ kubctl get nodes\nworker-1 Ready", "command not found"),
    "a mistyped word": ("> setle", "Did you mean `settle`?"),
    "a failure after expected output": ("> echo fine; kubectl get pod none\nfine", "exited with status 1"),
    "a failure with only absent text": ("> false\n! error", "write `exit status 1` below"),
    "an expected failure that succeeds": ("> true\nexit status 1", "did not print"),
    "a duration outside a table": ("> echo timeout: 5s\ntimeout: 30s", "did not print"),
    "a part of a word": ("> echo inactive; false\nactive", "must match whole words"),
    "a part of a number": ("> echo replicas: 10\nreplicas: 1", "did not print"),
    "wrong output after a blank line": ("> echo a\na\n\nb", "did not print 'b'"),
    "wrong output after a comment": ("> echo a\n# hosts\nb", "did not print 'b'"),
    "an endless loop": ("> while true; do sleep 1; done", "the limit of 600 s of cluster time"),
    "endless output": ("> yes\ny", "the limit of 1 MiB of output"),
}


def demo_text(*scenes, options=""):
    paragraphs = [f"{lines}\n# Scene {number}.".lstrip() for number, lines in enumerate(scenes, 1)]
    return "\n\n".join(["# Lines\n# For a test.", f"> cluster --members 1 --workers 1 {options}", *paragraphs]) + "\n"
