"""The storage panels: claims, volumes, their Pods and attachments, and StorageClasses. Start with: `facts.py`."""
