"""Why a server did not serve a request: from the reason that it gave to the volume, setting or call behind it.

Start with: `question.py`.
"""
