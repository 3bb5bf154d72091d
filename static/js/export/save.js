// Saves the diagram as an SVG or PNG file. The menu loads this module when it is first needed.
import { say } from '../commands.js';
import { saveBlob } from '../dom.js';
import { tr } from '../language.js';
import { isMatrix, level } from '../level.js';
import { closePart, openDetail } from '../parts/open.js';
import { standalone } from './standalone.js';

const PNG_SCALE = 2; // pixels of the file for each of the page, so that the image stays sharp on a slide
const PNG_SIDE_MAX = 8192; // pixels; browsers refuse a much larger canvas

const nextFrame = () => new Promise((resolve) => { requestAnimationFrame(resolve); });

/** `format` is 'svg' or 'png'. */
export async function saveDiagram(format) {
  if (isMatrix()) {
    say(tr('A matrix cannot be saved as an image. Select another level first.'), 'bad');
    return;
  }
  const name = document.querySelector('.top h1').textContent.trim();
  if (openDetail() || !document.getElementById('stage').checkVisibility()) { // a part or another tab is in front, or the pane is collapsed
    if (openDetail()) closePart(openDetail());
    document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'diagram' } }));
    for (let frames = 0; frames < 3; frames += 1) await nextFrame();
  }
  try {
    const image = await standalone(tr('Diagram of cluster {name}', { name }));
    saveBlob(format === 'png' ? await asPng(image) : new Blob([image.svg], { type: 'image/svg+xml' }), `${name}-${level()}.${format}`);
  } catch (error) {
    say(tr('The diagram could not be saved. Check the connection to the server and try again.'), 'bad');
    throw error;
  }
}

async function asPng({ svg, width, height }) {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const scale = Math.min(PNG_SCALE, PNG_SIDE_MAX / Math.max(width, height));
  const canvas = new OffscreenCanvas(Math.round(width * scale), Math.round(height * scale));
  canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob();
}
