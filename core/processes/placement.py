"""Which worker drives a role of a cluster. That worker is the role's *home*, and holds its caches.

Each worker sends a heartbeat to Redis. A role without a live home goes to the worker with the fewest active clusters. A
worker that has clearly more of them than another hands them over one at a time, between two drives. Each rule is a Lua
script, so all processes decide on the same state and on the clock of Redis.

Placement only saves work: the fence (`core.engine.loop.fence`) keeps two workers from driving the same role.
"""

from collections.abc import Iterable

import redis
from django.conf import settings

from cluster_viz.broker import SWEEP

HEARTBEAT_EVERY = 2.0  # wall seconds, like the other times here
ALIVE_SECONDS = 7  # without a heartbeat, after which a worker's clusters move
WARMUP_SECONDS = 2  # before a new worker gets clusters from live ones, so that one that keeps crashing gets none
HANDOVER_MILLISECONDS = 250  # between two handovers to one worker, which has to load each cluster
ACTIVE_SECONDS = 60  # after its last drive, for which a cluster counts as load
HOME_SECONDS = 600  # after which the home of a suspended or deleted cluster is forgotten
TOLERANCE = 0.2  # the share by which loads may differ, in addition to one cluster
MARK_SECONDS = 10  # the longest that the mark of a lost task blocks the next wake-up
TURN_SECONDS = 0.5  # added for each task ahead in the queue, so that a long queue causes no more tasks
DRIVE_TASK = "core.processes.tasks.drive"
ALIVE = "alive:"  # followed by a worker's own queue

RULES = f"""
local mark, home, cluster, role = KEYS[1], KEYS[2], ARGV[1], ARGV[2]

local function is_alive(worker) return redis.call('EXISTS', '{ALIVE}' .. worker) == 1 end
local function load(worker) return redis.call('ZCARD', 'active:' .. worker) end

local function least_loaded()
  local best
  for _, worker in ipairs(redis.call('ZRANGE', 'workers:' .. role, 0, -1)) do
    if is_alive(worker) and (not best or load(worker) < load(best)) then best = worker end
  end
  return best
end

local function assign(worker)
  local old = redis.call('GETSET', home, worker)
  if old and old ~= worker then redis.call('ZREM', 'active:' .. old, cluster) end
  redis.call('EXPIRE', home, {HOME_SECONDS})
  redis.call('ZADD', 'active:' .. worker, redis.call('TIME')[1], cluster)
end

local function live_home()
  local worker = redis.call('GET', home)
  if worker and is_alive(worker) then return worker end
  worker = least_loaded()
  if worker then assign(worker) end
  return worker
end
"""
WAKE = f"""
local function wake(KEYS, ARGV)
  {RULES}
  local queue = live_home() or role
  if redis.call('GET', mark) == queue then return '' end
  local ahead = redis.call('LLEN', queue)
  redis.call('SET', mark, queue, 'EX', math.ceil({MARK_SECONDS} + {TURN_SECONDS} * ahead))
  return queue
end

local queues = {{}}
for n = 1, #KEYS / 2 do
  queues[n] = wake({{unpack(KEYS, 2 * n - 1, 2 * n)}}, {{unpack(ARGV, 2 * n - 1, 2 * n)}})
end
return queues
"""
BEGIN = f"""{RULES}
local me, may_move, inbox, items_max = ARGV[3], ARGV[4] == '1', KEYS[3], ARGV[5]
local worker = live_home() or me
if worker == me and may_move then
  local other = least_loaded()
  if other and load(me) > load(other) * (1 + {TOLERANCE}) + 1
      and redis.call('SET', 'loading:' .. other, 1, 'NX', 'PX', {HANDOVER_MILLISECONDS}) then
    worker = other
  end
end
assign(worker)
if worker == me or redis.call('GET', mark) ~= worker then redis.call('DEL', mark) end
if worker ~= me then return false end
return inbox and redis.call('LPOP', inbox, items_max) or {{}}
"""
HEARTBEAT = f"""
local role, me, now = ARGV[1], ARGV[2], redis.call('TIME')[1]
if redis.call('EXISTS', '{ALIVE}' .. me) == 0 then redis.call('SET', 'loading:' .. me, 1, 'EX', {WARMUP_SECONDS}) end
redis.call('SET', '{ALIVE}' .. me, 1, 'EX', {ALIVE_SECONDS})
redis.call('ZADD', 'workers:' .. role, now, me)
redis.call('ZREMRANGEBYSCORE', 'workers:' .. role, '-inf', now - {HOME_SECONDS})
redis.call('ZREMRANGEBYSCORE', 'active:' .. me, '-inf', now - {ACTIVE_SECONDS})
redis.call('EXPIRE', 'active:' .. me, {ACTIVE_SECONDS})
return string.match(redis.call('INFO', 'server'), 'run_id:(%w+)')
"""


class Placement:
    """Runs the placement rules in a Redis server. The methods raise RedisError."""

    def __init__(self, server: redis.Redis, url: str = "") -> None:
        """`url` is that of `server`, and defaults to the instance's."""
        from cluster_viz.task_sender import TaskSender  # importing this module must not import Celery

        self._server = server
        self._tasks = TaskSender(url or settings.REDIS_URL)
        self._wake, self._begin, self._heartbeat = map(server.register_script, (WAKE, BEGIN, HEARTBEAT))

    def wake(self, roles: Iterable[tuple[int, str]]) -> list[str]:
        """Send a task for each cluster ID and role, unless one already waits.

        Return the queue that got each task, or an empty string if one already waits there. While no worker is alive, a
        task goes to the queue that all workers of the role share. If this process dies after it has set a mark, the
        mark expires and the sweep sends the task.
        """
        roles = list(roles)
        if not roles:
            return []
        keys: list[str] = []
        arguments: list[int | str] = []
        for cluster_id, role in roles:
            keys += mark(cluster_id, role), home(cluster_id, role)
            arguments += cluster_id, role
        queues = [queue.decode() for queue in self._wake(keys, arguments)]
        for (cluster_id, role), queue in zip(roles, queues, strict=True):
            if queue:
                self._tasks.send(DRIVE_TASK, [cluster_id, role], queue)
        return queues

    def begin(
        self, cluster_id: int, role: str, *, may_move: bool = True, inbox: str = "", items_max: int = 0
    ) -> list[bytes] | None:
        """Take a wake-up in this worker, and return up to `items_max` items of the list `inbox`.

        Return None if the role has another home, or has just been given one. The caller must then wake it again.
        """
        keys = [mark(cluster_id, role), home(cluster_id, role), *([inbox] if inbox else [])]
        items: list[bytes] | None = self._begin(keys, [cluster_id, role, own_queue(role), int(may_move), items_max])
        return items

    def send_heartbeat(self, role: str) -> bytes:
        """Report that this worker is alive. Return the server's run ID, which changes when it restarts."""
        return bytes(self._heartbeat(args=[role, own_queue(role)]) or b"")

    def leave(self, role: str) -> None:
        """Give up this worker's clusters at once, and send it a sweep, which ends its wait for a task."""
        self._server.delete(ALIVE + own_queue(role))
        self._tasks.send(SWEEP, [], own_queue(role))


def mark(cluster_id: int, role: str) -> str:
    """Return the key that names the queue in which a wake-up waits."""
    return f"wake:{cluster_id}:{role}"


def home(cluster_id: int, role: str) -> str:
    """Return the key that names the queue of the role's home."""
    return f"home:{cluster_id}:{role}"


def own_queue(role: str) -> str:
    """Return the queue that only this worker consumes. A restarted worker has the same one, and keeps its clusters."""
    return f"{role}.{settings.WORKER_NAME}"
