// DOM writes that do nothing if the value is the same. Any write makes the browser draw a frame.

export function setText(node, text) {
  if (node.textContent !== text) node.textContent = text;
}
