"""The limits that keep a container from using more than its share of the host.

Work is counted in *units*: one system call, or about 20 microseconds of the host's time.
"""

from core.linux.kernel.clock import SECOND

PIDS_MAX = 4096  # podPidsLimit of this cluster's kubelets
CONNECTIONS_MAX = 256  # that one container serves at a time
SESSIONS_MAX = 32  # commands started from outside that run in one container at a time
OPEN_FILES_MAX = 1024  # of one process
ARGUMENTS_MAX = 1 << 20  # bytes of a command's arguments and environment
PIPE_CAPACITY = 1 << 16  # a write blocks while the reader has this many bytes waiting
STRING_MAX = 4 << 20  # bytes that a program may hold in one value
STATE_MAX = 24 << 20  # bytes of JSON for one container; past it, the container is OOM-killed

CONTENT_MAX = 4 << 20  # bytes of file content in one writable layer or volume; trailing zeros are not stored
CLUSTER_CONTENT_MAX = 32 << 20  # bytes of content and names in all writable layers and volumes of a cluster
INODES_MAX = 5000  # in one writable layer or volume
PATH_MAX, NAME_MAX, SYMLINKS_MAX = 4096, 255, 40
DEPTH_MAX = 64  # names in a real path
LOOKUPS_MAX = 1024  # names that are looked up for one path, with those in its symbolic links
STEPS_PER_UNIT = 64  # directories or inodes that the file system passes over

LOG_LINES = 2000  # the newest lines of a container's log that are kept
LOG_BYTES = 512 << 10
LOG_LINE_MAX = 16 << 10  # a longer line is split, as containerd splits it

BYTES_PER_UNIT = 2048
SPAWN_UNITS, CONNECT_UNITS, HOST_CALL_UNITS = 6, 20, 150
CPU_PER_UNIT = 50  # microseconds of the container's CPU time that `kubectl top` shows for a unit
BURST_UNITS, CONNECTION_BURST_UNITS = 60_000, 5_000  # that a session may spend at once
UNITS_PER_SECOND = 300  # that a session gets back in a virtual second
CROWD = 16  # processes of a container that wait for their budget, past which they run one a second
MANY_PROCESSES = 128  # of a container, which is then costly to save: it shares its burst, and waits longer in a crowd
SLICE_UNITS = 2_000  # after which a process returns to the scheduler, without virtual time passing
CATCH_UP_UNITS = 1_000_000  # that the lazy processes of a Pod may spend at once
RUN_UNITS_MAX = 200_000  # after which a process that never returned to the scheduler is killed

SPAWN_DELAY = 1_000  # microseconds that starting a process takes
DELAY_MAX = SECOND  # short delays add up to this before a process really waits, so commands work in a paused cluster
DELAY_IGNORED = 20_000  # a sleep drops a smaller sum, so that loops do not drift
SAMPLE_PERIOD = SECOND // 2  # a loop that repeats itself faster runs once in this time, with a weight
SAMPLES_PER_WALL_SECOND = 16  # at most; a faster clock doubles the period

CALL_DEPTH_MAX, CALLS_PER_REQUEST = 8, 100  # the calls in a chain, and all calls that one request causes
ENDPOINTS_MAX = 256  # routes of one call that get steady load
EDGES_MAX = 8000  # routes of all calls
LOOP_DETECTED = 508  # the HTTP status past these limits
TOO_MANY_CALLS = f"a request can cause {CALLS_PER_REQUEST} calls, {CALL_DEPTH_MAX} in a chain, in the simulator"
NOTICES_MAX = 20  # of one container
