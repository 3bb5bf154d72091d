"""The HorizontalPodAutoscaler panel: current usage, target usage and the resulting replicas. Start with: `facts.py`."""
