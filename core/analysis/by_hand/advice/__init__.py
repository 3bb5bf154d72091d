"""Answers *What would Kubernetes do?* with a dry run of the real control loop.

Each role's module translates the loop's writes into suggestions. It makes no decision of its own.

Start with: `roles.py`.
"""

from core.analysis.by_hand.advice.roles import advise

__all__ = ["advise"]
