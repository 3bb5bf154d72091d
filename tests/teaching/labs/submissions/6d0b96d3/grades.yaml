# How commit 6d0b96d3 graded the submissions in this folder. It played each lab's solution.txt in virtual time; in the
# file *-skipped it skipped every step. Do not regenerate these files.
a-rollout-gone-wrong:
  Four that answer: passed
  Without a gap: passed
  A version that is not there: passed, wrong
  A slip of the finger: passed
  Back: passed
  Who held it up?: passed
  What you know now: passed
blind-drill:
  On call: passed
  The pods run: passed
  Only on one node: passed
  Every third connection: passed
  What you know now: passed
elections-and-terms-skipped:
  One speaks, the others listen: passed
  Who speaks?: open
  One of the quiet ones: open
  Kill a follower: open
  Now the leader: open
  Kill the leader: open
  How an election goes: open
  Two who lead?: open
  Cut it off: open
  Join them again: passed
  What you know now: passed
elections-and-terms:
  One speaks, the others listen: passed
  Who speaks?: passed
  One of the quiet ones: passed, wrong
  Kill a follower: passed
  Now the leader: passed, right
  Kill the leader: passed
  How an election goes: passed
  Two who lead?: passed, wrong
  Cut it off: passed
  Join them again: passed
  What you know now: passed
five-wanted:
  A thermostat: passed
  One is missing: passed, wrong
  Delete one: passed
  While nobody looks: passed, wrong
  Ask for five while it is dead: passed
  Wake it up: passed
  The loop: passed
  Your own thermostat: passed
  One that keeps its name: passed
  What belongs to it: passed
  What you know now: passed
from-bind-to-running:
  A name in a pod: passed
  One container: passed
  Who does what: passed
  What is a container?: passed
  Again and again: passed, wrong
  A program that ends: passed
  What you know now: passed
nobody-overwrites-me:
  Ten seats: passed
  The first sale: passed
  Who wins?: passed, wrong
  Save what is old: passed
  Again, with open eyes: passed
  Who else does that?: passed
  What you know now: passed
one-packet:
  An address that nobody has: passed
  The way of a packet: passed
  Who answers?: passed, wrong
  Kill the middleman: passed, wrong
  Without a proxy: passed
  And then the pods change: passed, wrong
  New pods, old rules: passed
  Mend it: passed
  An address for the world: passed
  What you know now: passed
the-gatekeepers:
  Three questions: passed
  Nobody may do that: passed
  Allowed, and yet refused: passed, wrong
  One too many: passed
  That is no pod: passed
  More than was sent: passed, wrong
  Five lines: passed
  In which order do they stand?: passed
  A room is furnished, and cleared: passed
  What you know now: passed
when-a-node-dies:
  A sign of life: passed
  How long until somebody notices?: passed, wrong
  How long until they go?: passed, wrong
  Pull the plug: passed
  Wait for the others: passed
  What about the old ones?: passed
  Plug it in: passed
  What you know now: passed
where-does-it-run:
  Two questions for each node: passed
  Wanted, a fast disk: passed
  And if there were one?: passed, wrong
  A label: passed
  Too big: passed
  How many were out?: passed
  Keep out: passed, wrong
  Three ordinary pods: passed
  What you know now: passed
who-talks-to-etcd:
  A room full of people who never speak to each other: passed
  Who will write the pods?: passed, wrong
  One order: passed
  Who decided on the node?: passed
  The way of an order: passed
  Without the one in the middle: passed, right
  Kill it, and ask: passed
  What you know now: passed
why-three:
  Three copies of one truth: passed
  One dies: passed, right
  Kill the leader, and write: passed
  How long was there no leader?: passed
  And another one: passed, wrong
  One is left: passed
  Bring one back: passed
  Would four be better?: passed
  One more: passed
  What you know now: passed
