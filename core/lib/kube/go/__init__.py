"""The text formats of Go's libraries, which every Kubernetes program shares. Pure.

`duration.py` is `time.Duration`, `flags.py` the packages `flag` and `pflag`, `strconv.py` their numbers and Booleans,
`yaml.py` the output of `sigs.k8s.io/yaml`, and `tabwriter.py` is `text/tabwriter`.

Start with: `flags.py`.
"""
