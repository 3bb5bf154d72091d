// @ts-check
// The only script in the markup of a recording. It unpacks the other files (core/web/dashboard/recording), and runs them from blob: URLs.
// A host's content security policy can block any step, so the markup shows only a notice until the player starts.
{
  const { nonce, dataset } = /** @type {HTMLScriptElement} */ (document.currentScript);

  /** @type {(tag: string, properties: object) => void} */
  const add = (tag, properties) => document.head.append(Object.assign(document.createElement(tag), properties));

  const unpack = () => {
    const bytes = Uint8Array.from(atob(document.getElementById('payload')?.textContent ?? ''), (letter) =>
      letter.charCodeAt(0),
    );
    return new Response(new Response(bytes).body?.pipeThrough(new DecompressionStream('gzip'))).json();
  };

  /** @param {{ files: Record<string, string>, styles: string, scripts: string[], content: unknown }} payload */
  const start = async ({ files, styles, scripts, content }) => {
    /** @type {Record<string, string>} */
    const imports = {};
    for (const [path, text] of Object.entries(files)) {
      imports[path] = URL.createObjectURL(
        new Blob([text], { type: path.endsWith('.css') ? 'text/css' : 'text/javascript' }),
      );
    }
    Object.assign(globalThis, { recording: content, recordingStyles: files[styles] });
    add('script', { type: 'importmap', nonce, textContent: JSON.stringify({ imports }) });
    await new Promise((onload, onerror) => add('link', { rel: 'stylesheet', href: imports[styles], onload, onerror }));
    document.body.replaceChildren(...(document.getElementById('player-markup')?.childNodes ?? []));
    for (const path of scripts) await import(imports[path]);
  };

  document.documentElement.style.opacity = '0'; // until it has its styles
  addEventListener('DOMContentLoaded', async () => {
    // An open document in a frame delays the `load` event, so that a program that prints the page waits for its content.
    const frame = document.head.appendChild(document.createElement('iframe'));
    frame.contentDocument?.open();
    const notice = document.getElementById('not-loaded');
    let payload;
    try {
      payload = await unpack();
      await start(payload);
    } catch (error) {
      document.querySelector('link[rel=stylesheet]')?.remove();
      document.body.replaceChildren(payload && notice ? notice : (dataset.message ?? ''));
      throw error;
    } finally {
      document.documentElement.style.opacity = '';
      frame.contentDocument?.close();
      frame.remove();
    }
  });
}
