// The rhythm of the picture: the distances and corners that all rooms share. Sizes of type are in draw/letters.js. Pure.

export const GAP = 12; // from room to room
export const MARGIN = 18; // from a room's edge to its words
export const HEAD = 38; // what a room's own name takes

/** Corner radii. */
export const CORNER = { card: 10, chip: 6, mark: 3 };

export const box = (x, y, w, h) => ({ x, y, w, h });

/** The part of a diagram of width × height that a view (see view.js) shows. */
export const seenOf = ({ x, y, zoom }, width, height) => box((x - 0.5 / zoom) * width, (y - 0.5 / zoom) * height, width / zoom, height / zoom);

/** Places items of these `widths` from left to right, in lines `room` pixels long. Returns {x, line} for each. */
export function inLines(widths, room, gap) {
  let [x, line] = [0, 0];
  return widths.map((wide) => {
    if (x > 0 && x + wide > room) [x, line] = [0, line + 1];
    x += wide + gap;
    return { x: x - wide - gap, line };
  });
}
