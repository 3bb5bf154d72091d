"""The glossary: short definitions of the Kubernetes, etcd and simulator terms that lessons and panels use.

`terms.yaml` is the only source. The tooltips, the /glossary/ page and docs/reference/glossary.md are generated from it.

Does no I/O, except to read that file once. Start with: `terms.py`.
"""

from core.lib.glossary.markup import term_link
from core.lib.glossary.terms import Term, all_terms, find_term, similar_names

__all__ = ["Term", "all_terms", "find_term", "similar_names", "term_link"]
