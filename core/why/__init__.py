"""Why something waits or fails: a chain of clauses from what one sees down to the root cause, each with its proof, and what
happens next, and when.

A question is one module (`pending.py`, `rollout.py` …) and one row of `questions.py`. It looks at one thing in one `View` of
the cluster, live or past, and gives its own clauses; where another thing is the reason it names that, and `asking.py` goes
on there. All are pure: nothing is written, no clock is read. Every number is that of the component that acts by it.

`docs/why.md` tells how to add a question.

May import: `apiserver`, `client`, `cloud`, `controllers`, `journal`, `kube`, `kubelet`, `language`, `models`, `network`,
`runtime`, `scheduler`. Start with: `asking.py`.
"""
