// @ts-check
// Passes the requests below app/ to the tab that runs the server, and serves the files that download.js has cached.
const scope = /** @type {any} */ (self); // tsc cannot load the types of a service worker beside those of a page
const SITE = new URL('.', location.href).href;
const CACHED = /^(static\/|pyodide\/|(worker|runtime|socket)\.js$)/; // download.js replaces them for a new build
const OUTER_SCRIPT = /^\w+\.js$/; // these run before that, so their imports must not come from the cache
const BODY_MAX = 257 << 20; // bytes; every route refuses more, so the worker gets only the size
const requests = new BroadcastChannel(SITE);

/** @type {(head: { id: string, [field: string]: unknown }, body?: Uint8Array) => Promise<any>} */
function ask(head, body) {
  const replies = new BroadcastChannel(head.id);
  requests.postMessage({ head, body });
  return new Promise((resolve) => (replies.onmessage = ({ data }) => resolve(data))).finally(() => replies.close());
}

async function forward(/** @type {Request} */ request) {
  const { held } = await navigator.locks.query();
  if (!held?.some(({ name }) => name === `${SITE} server`)) {
    const link = request.url.replace(`${SITE}app`, () => `${SITE}#`);
    return request.destination === 'document' ? Response.redirect(link) : new Response(null, { status: 503 });
  }
  const { pathname, search } = new URL(request.url);
  const headers = Object.fromEntries(request.headers);
  const asked = { kind: 'http', id: crypto.randomUUID(), url: pathname + search, method: request.method, headers };
  const content = await request.blob();
  const bytes = new Uint8Array(content.size > BODY_MAX ? [] : await content.arrayBuffer());
  const { head, body } = await ask({ ...asked, size: content.size }, bytes);
  if (head.status > 300 && head.headers?.location) {
    if (request.headers.has('x-keep-redirect')) return new Response(null, { headers: head.headers }); // for links.js
    return Response.redirect(new URL(head.headers.location, request.url), head.status);
  }
  return new Response(body?.length ? body : null, head);
}

/** @param {{ seen: number, ms: number }} wait Of the worker. The timer is here, because a hidden tab's timers are slow. */
async function poll({ seen, ms }) {
  const asked = { kind: 'poll', id: crypto.randomUUID(), seen };
  const timer = setTimeout(() => requests.postMessage({ head: { ...asked, isDue: true } }), ms);
  const { head } = await ask(asked);
  clearTimeout(timer);
  return new Response(JSON.stringify(head.unread, (_, value) => (value instanceof Uint8Array ? [...value] : value)));
}

/** @param {string} url If storage is short, files come from the host, which need not know their types. */
async function uncachedFile(url) {
  const response = await fetch(url, { cache: 'no-cache' });
  const [path] = url.split('#');
  if (!response.ok || /\.(js|css)$/.test(path)) return response;
  /** @type {import('./verify.js').Manifest} */
  const { assets, runtime } = await (await fetch('manifest.json', { cache: 'force-cache' })).json();
  const entry = [...assets, ...runtime.map(({ original }) => original)].find(({ name }) => SITE + name === path);
  return entry ? new Response(response.body, { headers: { 'content-type': entry.type } }) : response;
}

/** @param {string} url */
async function cachedFile(url) {
  return (await caches.match(url, { cacheName: SITE, ignoreVary: true })) ?? uncachedFile(url);
}

scope.oninstall = () => scope.skipWaiting();
scope.onactivate = scope.onmessage = (/** @type {any} */ event) => event.waitUntil(scope.clients.claim());
scope.onfetch = (/** @type {{ request: Request, respondWith: (response: Promise<Response>) => void }} */ event) => {
  const { request } = event;
  const path = request.url.replace(SITE, '');
  const isOuterImport = path.startsWith('static/') && OUTER_SCRIPT.test(request.referrer.replace(SITE, ''));
  if (path.startsWith('app/')) event.respondWith(forward(request));
  else if (path === 'poll') event.respondWith(request.json().then(poll));
  else if (path.includes('?sha256='))
    return; // verify.js checks the host's own response
  else if (CACHED.test(path) && !isOuterImport && request.method === 'GET') event.respondWith(cachedFile(request.url));
  else if (OUTER_SCRIPT.test(path) || isOuterImport) event.respondWith(fetch(request, { cache: 'no-cache' }));
};
