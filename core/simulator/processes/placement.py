"""Which worker drives a cluster. That worker is the cluster's *home*, and holds its caches.

Each worker sends a heartbeat to Redis. A cluster without a live home goes to the worker with the fewest active clusters. A
worker that has clearly more of them than another hands them over one at a time, between two drives. Each rule is a Lua
script, so all processes decide on the same state and on the clock of Redis.

Placement only saves work: the fence (`core.simulator.engine.loop.fence`) keeps two workers from driving the same cluster.
"""

from collections.abc import Iterable

import redis
from django.conf import settings

from core.lib.instance.broker import SHARED_QUEUE, SWEEP

HEARTBEAT_EVERY = 2.0  # wall seconds, like the other times here
ALIVE_SECONDS = 7  # without a heartbeat, after which a worker's clusters move
WARMUP_SECONDS = 2  # before a new worker gets clusters from live ones, so that one that keeps crashing gets none
HANDOVER_MILLISECONDS = 250  # between two handovers to one worker, which has to load each cluster
ACTIVE_SECONDS = 60  # after its last drive, for which a cluster counts as load
HOME_SECONDS = 600  # after which the home of a suspended or deleted cluster is forgotten
TOLERANCE = 0.2  # the share by which loads may differ, in addition to one cluster
MARK_SECONDS = 3  # for which a lost task blocks the next one, and as long again for each task in the queue
DRIVE_TASK = "core.processes.tasks.drive_queue"
ALIVE = "alive:"  # followed by a worker's own queue
WAITING = "waiting:"  # followed by a queue: the IDs of the clusters that wait for its worker, by time
TAKEN_MAX = 20  # clusters for one task

RULES = f"""
local time = redis.call('TIME')

local function is_alive(worker) return redis.call('EXISTS', '{ALIVE}' .. worker) == 1 end
local function load(worker) return redis.call('ZCARD', 'active:' .. worker) end
local function home(cluster) return 'home:' .. cluster end

local function least_loaded()
  local best
  for _, worker in ipairs(redis.call('ZRANGE', 'heartbeats', 0, -1)) do
    if is_alive(worker) and (not best or load(worker) < load(best)) then best = worker end
  end
  return best
end

local function assign(cluster, worker)
  local old = redis.call('GETSET', home(cluster), worker)
  if old and old ~= worker then redis.call('ZREM', 'active:' .. old, cluster) end
  redis.call('EXPIRE', home(cluster), {HOME_SECONDS})
  redis.call('ZADD', 'active:' .. worker, time[1], cluster)
end

local function live_home(cluster)
  local worker = redis.call('GET', home(cluster))
  if worker and is_alive(worker) then return worker end
  worker = least_loaded()
  if worker then assign(cluster, worker) end
  return worker
end

local function needs_task(queue)
  local seconds = {MARK_SECONDS} * (1 + redis.call('LLEN', queue))
  return redis.call('SET', 'wake:' .. queue, 1, 'NX', 'EX', seconds)
end
"""
WAKE = f"""{RULES}
local tasks = {{}}
for _, cluster in ipairs(ARGV) do
  local queue = live_home(cluster) or '{SHARED_QUEUE}'
  redis.call('ZADD', '{WAITING}' .. queue, 'NX', time[1] .. string.format('%06d', time[2]), cluster)
  redis.call('EXPIRE', '{WAITING}' .. queue, {HOME_SECONDS})
  if needs_task(queue) then table.insert(tasks, queue) end
end
return tasks
"""
TAKE = f"""{RULES}
local queue, me, count, inbox, items_max = unpack(ARGV)
local pinned, taken = {{}}, {{}}
for n = 6, #ARGV do pinned[ARGV[n]] = true end

local function choose(cluster)
  local worker = live_home(cluster) or me
  if worker ~= me or pinned[cluster] then return worker end
  local other = least_loaded()
  if other and load(me) > load(other) * (1 + {TOLERANCE}) + 1
      and redis.call('SET', 'loading:' .. other, 1, 'NX', 'PX', {HANDOVER_MILLISECONDS}) then
    return other
  end
  return me
end

local oldest = redis.call('ZPOPMIN', '{WAITING}' .. queue, count)
for n = 1, #oldest, 2 do
  local cluster = oldest[n]
  local worker = choose(cluster)
  assign(cluster, worker)
  local items = worker == me and inbox ~= '' and redis.call('LPOP', inbox .. cluster, items_max) or {{}}
  table.insert(taken, {{cluster, worker == me and 1 or 0, items}})
end
redis.call('DEL', 'wake:' .. queue)
local has_more = redis.call('EXISTS', '{WAITING}' .. queue) == 1 and needs_task(queue)
return {{has_more and 1 or 0, taken}}
"""
HEARTBEAT = f"""
local me, now = ARGV[1], redis.call('TIME')[1]
if redis.call('EXISTS', '{ALIVE}' .. me) == 0 then redis.call('SET', 'loading:' .. me, 1, 'EX', {WARMUP_SECONDS}) end
redis.call('SET', '{ALIVE}' .. me, 1, 'EX', {ALIVE_SECONDS})
redis.call('ZADD', 'heartbeats', now, me)
redis.call('ZREMRANGEBYSCORE', 'heartbeats', '-inf', now - {HOME_SECONDS})
redis.call('ZREMRANGEBYSCORE', 'active:' .. me, '-inf', now - {ACTIVE_SECONDS})
redis.call('EXPIRE', 'active:' .. me, {ACTIVE_SECONDS})
return string.match(redis.call('INFO', 'server'), 'run_id:(%w+)')
"""


class Placement:
    """Runs the placement rules in a Redis server. The methods raise RedisError."""

    def __init__(self, server: redis.Redis, url: str = "") -> None:
        """`url` is that of `server`, and defaults to the instance's."""
        from core.simulator.processes.task_sender import TaskSender  # importing this module must not import Celery

        self._server = server
        self._tasks = TaskSender(url or settings.REDIS_URL)
        self._wake, self._take, self._heartbeat = map(server.register_script, (WAKE, TAKE, HEARTBEAT))

    def wake(self, cluster_ids: Iterable[int]) -> None:
        """Add each cluster ID to those that wait for its worker, and send that worker a task unless one waits.

        While no worker is alive, the task goes to the queue that all workers share. If this process dies
        before it sends the task, the queue's mark expires and the sweep sends it.
        """
        arguments = list(cluster_ids)
        for queue in self._wake(args=arguments) if arguments else ():
            self._send(queue.decode())

    def take(
        self, queue: str, *, pinned: Iterable[int] = (), inbox: str = "", items_max: int = 0
    ) -> dict[int, list[bytes] | None]:
        """Take the clusters that have waited longest, each with up to `items_max` items of the list `inbox` + its ID.

        A cluster has None if it has another home, or has just been given one. The caller must then wake it again.
        Clusters in `pinned` get no new home.
        """
        has_more, taken = self._take(args=[queue, own_queue(), TAKEN_MAX, inbox, items_max, *pinned])
        if has_more:
            self._send(queue)
        return {int(cluster): items if is_mine else None for cluster, is_mine, items in taken}

    def _send(self, queue: str) -> None:
        self._tasks.send(DRIVE_TASK, [queue], queue)

    def send_heartbeat(self) -> bytes:
        """Report that this worker is alive. Return the server's run ID, which changes when it restarts."""
        return bytes(self._heartbeat(args=[own_queue()]) or b"")

    def leave(self) -> None:
        """Give up this worker's clusters at once, and send it a sweep, which ends its wait for a task."""
        self._server.delete(ALIVE + own_queue())
        self._tasks.send(SWEEP, [], own_queue())


def home(cluster_id: int) -> str:
    """Return the key that names the queue of the cluster's home."""
    return f"home:{cluster_id}"


def own_queue() -> str:
    """Return the queue that only this worker consumes. A restarted worker has the same one, and keeps its clusters."""
    return f"worker.{settings.WORKER_NAME}"
