// @ts-check
// Describes a save by the blocks in which it differs from an earlier one, because an action changes only a few. Pure.

/** @typedef {Uint8Array<ArrayBuffer>} Bytes */
/** @typedef {{ base: string, length: number, offsets: number[], blocks: Bytes }} Patch */
const BLOCK_BYTES = 4096;
const SIGNATURE_BYTES = 256;

/** @param {Bytes} save A zip file begins with the checksum of its first entry, which is the database. */
const signatureOf = (save) => `${save.length} ${save.subarray(0, SIGNATURE_BYTES).join()}`;

/** @param {Bytes} bytes */
const wordsOf = (bytes) => new Int32Array(bytes.buffer, bytes.byteOffset, bytes.length >> 2);

/** @type {(first: Int32Array, second: Int32Array, offset: number) => boolean} False for an incomplete block. */
function haveSameBlock(first, second, offset) {
  const end = (offset + BLOCK_BYTES) >> 2;
  if (end > first.length || end > second.length) return false;
  for (let index = offset >> 2; index < end; index++) if (first[index] !== second[index]) return false;
  return true;
}

/** @type {(base: Bytes, save: Bytes) => Patch} */
export function patchBetween(base, save) {
  const [before, after] = [wordsOf(base), wordsOf(save)];
  const offsets = [];
  for (let offset = 0; offset < save.length; offset += BLOCK_BYTES) {
    if (!haveSameBlock(before, after, offset)) offsets.push(offset);
  }
  const blocks = new Uint8Array(offsets.length * BLOCK_BYTES);
  offsets.forEach((offset, index) => blocks.set(save.subarray(offset, offset + BLOCK_BYTES), index * BLOCK_BYTES));
  return { base: signatureOf(base), length: save.length, offsets, blocks };
}

/** @type {(base?: Bytes, patch?: Patch) => Bytes | undefined} A page of an earlier release can replace only the base. */
export function patched(base, patch) {
  if (!base || patch?.base !== signatureOf(base)) return base;
  const save = new Uint8Array(patch.length);
  save.set(base.subarray(0, save.length));
  patch.offsets.forEach((offset, index) => {
    const start = index * BLOCK_BYTES;
    save.set(patch.blocks.subarray(start, start + Math.min(BLOCK_BYTES, save.length - offset)), offset);
  });
  return save;
}
