"""The limits that keep a workstation from using more than its share of the web process."""

HOME_BYTES = 2 << 20  # of the files in a home directory, in blocks of 4 KiB
HOME_FILES = 500  # files, directories and links in it
CLONED_FILES = 50_000  # unchanged files of course kits in it, which count against neither limit
DOWNLOAD_BYTES = 16 << 20  # of the files in one download
EDITED_BYTES = 512 << 10  # of a file that the editor opens
PAGED_BYTES = 1 << 20  # of a text that the pager shows
PASTED_MAX = 2 << 20  # characters that wait for a shell
TERMINALS_MAX = 12  # of one workstation
PROCESSES_MAX = 128
CONTAINERS_MAX, RUNNING_CONTAINERS_MAX, VOLUMES_MAX = 12, 4, 4  # of docker and podman
CLIENTS_MAX = 8  # kubectl and Helm processes that run at a time; others wait
CLIENT_WAIT_SECONDS = 30.0
CLEANUP_SECONDS = 10.0  # that one gets after a signal
CLIENTS_PER_SECOND, CLIENTS_BURST = 4, 40  # that scripts and loops may start

SLICE_SECONDS = 0.01  # of processor time, after which other workstations get their turn
SLICE_UNITS = 500  # of the kernel's work, after which a process returns to the scheduler
RUN_UNITS_MAX = 50_000  # about a second, after which a process that cannot return to the scheduler is killed
BURST_SECONDS = 1.0  # of processor time that a workstation may use without a pause
BUSY_SECONDS = 0.25  # of that time, after which it shares one thread with the other busy workstations
SHARE = 0.1  # of one core that a workstation gets after its burst
TOTAL_SHARE = 0.25  # of one core that all busy workstations get together
