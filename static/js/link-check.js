// @ts-check
// The check by which a link shows that it is whole. core/web/dashboard/portable_links.py computes the same.

const MODULUS = 65521;

/** @type {(text: string) => string} */
export function checkOf(text) {
  const sum = [...text].reduce((total, char) => (total * 256 + char.charCodeAt(0)) % MODULUS, 0);
  return sum.toString(16);
}
