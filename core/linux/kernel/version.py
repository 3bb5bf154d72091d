"""The version of Linux that the nodes report."""

KERNEL_VERSION = "6.12.48+deb13-amd64"
KERNEL_BUILD = "#1 SMP PREEMPT_DYNAMIC Debian 6.12.48-1 (2025-09-20)"
CONTAINERD_VERSION = "2.1.4"
