"""The control API under `/api/`: the verbs of the command line, open while a cluster's own API is down.

`operations.py` is the table of all there is: Django's routes, the OpenAPI document and the page about it come from it. Every
answer is JSON; every error says in one sentence what is wrong and what there is instead. Sentences are in the language of
the request; names, states and bills are data, and the same for all. Start with: `operations.py`.
"""
