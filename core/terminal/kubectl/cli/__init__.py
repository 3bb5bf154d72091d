"""The `kubectl` of the browser's terminal.

`grammar.py` accepts only the verbs and flags in `allowlist.py`. `inputs.py`, `kubeconfig.py` and `kustomize/` read the
files that a command names from the workstation. If the server has a kubectl binary, `binary.py` then runs it in a
`sandbox.py`. Otherwise, or after the word `builtin`, the modules in `verbs/` send the requests to the API server in this
process. In both cases the command is rebuilt from the parsed form, and no path that the user wrote is passed on.
`fallback.py` also uses the built-in kubectl when no sandbox is free.
Start with: `main.py`.
"""
