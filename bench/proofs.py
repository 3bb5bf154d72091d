"""The CPU time of the proof of a draft: in this process, the job server and its job. Linux only."""

import time

from bench.inline import temporary_database
from bench.links import REAP_SECONDS, all_cpu_seconds

TIMES = 2  # the best counts: the first also starts the job server
CARD = "title: Shop\nabout: Build a shop.\nminutes: 30\nconcepts: []\n"
PREDICTION = "kind: predict\nask: Does a new Pod start?\nchoices: {new: A new one, none: None}\nanswer: new"
TASKS = {  # goal → solution
    "{ready: deployment/APP, replicas: 2}": "create deployment APP --image=nginx:1.26 --replicas=2",
    "{endpoints: service/APP, count: 2}": "expose deployment APP --port=80",
    "{ready: deployment/APP, replicas: 3}": "scale deployment APP --replicas=3",
    "{exists: configmap/APP, has: {data: {MODE: fast}}}": "create configmap APP --from-literal=MODE=fast",
    "{uses: configmap/APP, by: deployment/APP}": "set env deployment/APP --from=configmap/APP",
    "{replaced: deployment/APP}": "delete $(kubectl get pods -l app=APP -o name | head -1)",
    "{request: 'http://APP-next.default', shows: nginx}": "expose deployment APP --name=APP-next --port=80",
    "{exists: service/APP, has: {spec: {type: NodePort}}}": "patch service APP -p 'spec: {type: NodePort}'",
    "{absent: service/APP-next}": "delete service APP-next",
}
PREDICTED_TASK = 5


def lab_files(steps: int) -> dict[str, bytes]:
    """Return a lab in which each ten steps add an application, with nine tasks and a prediction."""
    group = [(f"kind: act\nwants: [{goal}]", f"> kubectl {command}\n> settle\n") for goal, command in TASKS.items()]
    group.insert(PREDICTED_TASK, (PREDICTION, "> answer new\n"))
    lesson = solution = ""
    for number in range(steps):
        fields, script = (text.replace("APP", f"web-{number // len(group)}") for text in group[number % len(group)])
        lesson += f"---\n{fields}\ntitle: Step {number}\n---\nDo it.\n\n"
        solution += f"{script}> next\n"
    return {"lab.yaml": CARD.encode(), "lesson.md": lesson.encode(), "solution.txt": solution.encode()}


def main() -> None:
    with temporary_database():
        short, long = (min(_proof_seconds(steps) for _ in range(TIMES)) for steps in (10, 40))
    print("proof_10_steps_cpu_s", short, flush=True)
    print("proof_40_to_10_ratio", long / short, flush=True)


def _proof_seconds(steps: int) -> float:
    from core.teaching.material import drafts
    from core.teaching.material.proofs import prove_now

    draft = drafts.create(None, "lab", lab_files(steps))
    before = all_cpu_seconds()
    proof = prove_now(draft)
    time.sleep(REAP_SECONDS)
    seconds = all_cpu_seconds() - before
    assert proof.state == "proven", proof
    return seconds


if __name__ == "__main__":
    main()
