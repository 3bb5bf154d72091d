// Scale a picture down, and say how much of it is other than the one that is known; 1 where none is, or one of another size.
async ([seen, known, small, tolerance]) => {
  const open = async (url) => { const image = new Image(); image.src = url; await image.decode(); return image; };
  const draw = (image, width, height) => {
    const context = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true });
    context.imageSmoothingQuality = 'high';
    context.drawImage(image, 0, 0, width, height);
    return context;
  };
  const image = await open(seen);
  const size = [Math.round(image.width / small), Math.round(image.height / small)];
  const now = draw(image, ...size);
  const written = async () => {
    const blob = await now.canvas.convertToBlob({ type: 'image/webp', quality: 0.8 });
    return new Promise((done) => {
      const reader = new FileReader();
      reader.onload = () => done(reader.result);
      reader.readAsDataURL(blob);
    });
  };
  const before = known && await open(known);
  if (!before || before.width !== size[0] || before.height !== size[1]) return [1, await written()];
  const [a, b] = [now, draw(before, ...size)].map((context) => context.getImageData(0, 0, ...size).data);
  let others = 0;
  for (let at = 0; at < a.length; at += 4) {
    if (Math.max(Math.abs(a[at] - b[at]), Math.abs(a[at + 1] - b[at + 1]), Math.abs(a[at + 2] - b[at + 2])) > 48) others += 1;
  }
  const share = others / (a.length / 4);
  return [share, share > tolerance ? await written() : ''];
}
