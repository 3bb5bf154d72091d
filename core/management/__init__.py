"""The commands of `manage.py`.

Each file in `commands/` parses its arguments, calls the packages below, and prints the result. `make run` runs `up`.

May import: `apiserver`, `campus`, `classroom`, `dashboard`, `engine`, `faults`, `hosting`, `impairments`, `incidents`,
`journal`, `kits`, `kube`, `kubectl`, `labs`, `language`, `models`, `processes`, `readmodel`, `resilience`, `why`,
`workstation`.
Start with: `commands/up.py`.
"""
