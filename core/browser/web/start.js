// @ts-check
// Checks the browser and the page's files, and loads the translations before the page's modules.
// A classic script also runs from a file. Its messages are in index.html, because the translations can be damaged.
(async function () {
  document.documentElement.classList.add('starting');
  const hasFeatures = 'serviceWorker' in navigator && 'locks' in navigator && 'WebAssembly' in window;
  const isCurrent = 'transfer' in ArrayBuffer.prototype && CSS.supports('color', 'light-dark(red, red)');
  const parsed = new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));

  /** @type {(id: string, detail?: string) => Promise<void>} Replaces the message by a template of index.html. */
  async function show(id, detail) {
    await parsed;
    const template = document.getElementById(id);
    const message = document.getElementById('message') || document.body;
    message.replaceChildren(template instanceof HTMLTemplateElement ? template.content : '');
    if (detail)
      message.append(Object.assign(document.createElement('pre'), { className: 'mono', textContent: detail }));
  }

  /** @type {(name: string, message: string) => Error} As those of verify.js. */
  const fileError = (name, message) => Object.assign(new Error(message), { name });

  async function verifyPage() {
    const verifier = await import('./verify.js').catch(() => undefined);
    if (verifier && verifier.verifyPage) return verifier.verifyPage();
    const isOnline = await fetch('verify.js', { cache: 'no-cache' }).then(Boolean, () => false);
    if (!isOnline) throw fileError('LostConnection', 'verify.js: no response');
    throw fileError('DamagedFile', 'verify.js: it is missing or damaged, or its Content-Type is not text/javascript');
  }

  async function loadPage() {
    await verifyPage();
    const { kept } = await import('./static/js/memory.js');
    const site = new URL('.', location.href);
    const chosen = new URLSearchParams(location.search).get('lang') || kept(`${site} language`);
    const preferred = [chosen, ...navigator.languages.map((tag) => tag.split('-')[0])];
    const language = preferred.find((code) => code === 'en' || code === 'de') || 'en';
    document.documentElement.lang = language;
    if (language !== 'en') await import(`./static/locale/${language}.js`);
    await parsed;
    if (!document.getElementById('notice')) throw fileError('DamagedFile', 'index.html: it is truncated');
    await import('./page.js');
  }

  if (!hasFeatures || !isCurrent || location.protocol === 'file:') return show('unsupported');
  await loadPage().catch((error) => show(error.name === 'LostConnection' ? 'disconnected' : 'damaged', error.message));
})();
