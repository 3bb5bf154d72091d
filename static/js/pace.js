// How often the picture is drawn: what moves wants every frame, and what stands still waits while drawing it would cost frames. Pure.
const SMOOTH = 25; // milliseconds to the next frame from which a drawing held it up
const SHARE = 2; // for so many times as long as a drawing took, the frames belong to what moves
const MOST = 250; // milliseconds that a change waits to be seen, at most
const IN_FLOOD = 400; // the same while hundreds of Pods change each second

export class Pace {
  constructor() {
    this.next = 0; // when it is drawn again, at the earliest
  }

  isDue(now) {
    return now >= this.next;
  }

  /** Somebody turned or changed the picture itself: that is seen at once. */
  hurry() {
    this.next = 0;
  }

  /** It was drawn at `from`, and the browser had the next frame ready at `until`. In a flood of changes to many Pods, nobody reads every state. */
  took(from, until, isFlood = false) {
    const cost = until - from;
    if (isFlood) this.next = until + IN_FLOOD;
    else this.next = cost <= SMOOTH ? 0 : until + Math.min(MOST, SHARE * cost);
  }
}
