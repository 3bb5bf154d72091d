// The terminal in the page's colours. xterm.js wants them as numbers, so they are read off an element.

const NAMES = {
  background: '--panel', foreground: '--ink', cursor: '--ink', cursorAccent: '--panel', selectionBackground: '--line',
  blue: '--api', green: '--ok', red: '--bad', yellow: '--brand', magenta: '--ctl', cyan: '--make', black: '--ink', white: '--mute',
  brightBlue: '--api', brightGreen: '--ok', brightRed: '--bad', brightYellow: '--brand', brightMagenta: '--ctl', brightCyan: '--make',
  brightBlack: '--mute', brightWhite: '--ink',
};

export function theme(room) {
  const probe = room.appendChild(document.createElement('span'));
  const read = (name) => {
    probe.style.color = `var(${name})`;
    return getComputedStyle(probe).color;
  };
  const found = Object.fromEntries(Object.entries(NAMES).map(([part, name]) => [part, read(name)]));
  probe.remove();
  return found;
}
