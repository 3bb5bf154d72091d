"""The steps with which `references/stand_ins.py` infers the settings of stand-ins from manifests. Pure.

`application.py` indexes the manifests. `named_calls.py` finds the calls that the configuration names, `silent_calls.py`
assumes those on which it is silent, and `policies.py` keeps a guess from running into a NetworkPolicy.
`ports.py` finds undeclared ports, and `images.py` local and private images.

Start with: `application.py`.
"""
