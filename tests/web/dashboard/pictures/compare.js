// Shrinks the image `seen` by the factor `scale` and compares it with `known`. Returns the share of pixels that differ (1 if
// there is no known image of that size) and, if `keep` is set, the small image as lossless WebP.
async ({ seen, known, scale, keep }) => {
  const THRESHOLD = 32; // of 255, in any colour channel
  const open = async (url) => {
    const image = new Image();
    image.src = url;
    await image.decode();
    return image;
  };
  const draw = (image, width, height) => {
    const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d', { willReadFrequently: true });
    context.imageSmoothingQuality = 'high';
    context.drawImage(image, 0, 0, width, height);
    return context;
  };
  const image = await open(seen);
  const size = [Math.round(image.width / scale), Math.round(image.height / scale)];
  const now = draw(image, ...size);
  const scaled = keep ? now.canvas.toDataURL('image/webp', 1) : '';
  const before = known && await open(known);
  if (!before || before.width !== size[0] || before.height !== size[1]) return [1, scaled];
  const [a, b] = [now, draw(before, ...size)].map((context) => context.getImageData(0, 0, ...size).data);
  let differing = 0;
  for (let at = 0; at < a.length; at += 4) {
    const distance = Math.max(Math.abs(a[at] - b[at]), Math.abs(a[at + 1] - b[at + 1]), Math.abs(a[at + 2] - b[at + 2]));
    if (distance > THRESHOLD) differing += 1;
  }
  return [differing / (a.length / 4), scaled];
}
