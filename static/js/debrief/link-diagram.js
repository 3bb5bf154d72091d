// @ts-check
// Unpacks the diagram of a link, which core/teaching/drills/link_diagram.py has recorded.

// A submission can be forged, and other fields of a report are HTML.
const REPORTED = ['tones', 'marked', 'failing_pods', 'evictions', 'pulls', 'starved', 'failures'];

/** @typedef {import('../recorded-state.js').RecordedState & {level: string, highlight: string[]}} LinkDiagram */

/** @type {(packed: string, language: string) => Promise<LinkDiagram>} */
export async function unpackDiagram(packed, language) {
  const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'));
  const { level, highlight, snapshot, report, texts } = await new Response(stream).json();
  const drawn = Object.entries(report).filter(([name]) => REPORTED.includes(name));
  const { status, application } = texts[language] ?? texts.en;
  const drawnReport = /** @type {any} */ (Object.fromEntries(drawn));
  return { level, highlight, snapshot: { ...snapshot, status }, application, report: drawnReport };
}
