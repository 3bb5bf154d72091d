// @ts-check
// The Browser pane. It sends one request for each of your actions, and otherwise only reads the feed's `traffic` events.
/** @import {Entry} from '../model/service-traffic.js' */
/** @import {Users} from './users.js' */
import { token } from '../commands.js';
import { html, setText } from '../dom.js';
import { tr } from '../language.js';
import { serverErrorText } from '../server-error.js';
import { drawStrip, failurePage, messagePage } from './strip.js';
import { shownOf, usersOf } from './users.js';

/** @typedef {{ address?: string, subject?: string, passive?: boolean, seed?: string }} Opening Of `pane:opened`. */

const ENTRIES_MAX = 40;
const HEADERS = { 'HX-Request': 'true' }; // so that a refusal is plain text

/** @type {(url: string, options?: RequestInit) => Promise<DocumentFragment>} Rejects with a message for the user. */
async function fragmentFrom(url, options = { headers: HEADERS }) {
  const response = await fetch(url, options).catch(() => null);
  const isPlain = response?.headers.get('Content-Type')?.startsWith('text/plain');
  if (!response?.ok) throw new Error(isPlain ? await response?.text() : serverErrorText());
  const template = html('template');
  template.innerHTML = await response.text();
  return template.content;
}

/** @type {(error: unknown) => HTMLElement} */
const refusalPage = (error) => messagePage(tr('The page was not loaded'), /** @type {Error} */ (error).message);

export class BrowserPane {
  /** @type {HTMLElement | null} The result of your last load. */
  own = null;
  /** @type {HTMLElement | null} The last result of that address that has not failed. */
  working = null;
  /** @type {HTMLElement | null} A page that stands for what the users get. */
  message = null;
  shown = '';
  /** The outcome and status that `message` shows. */
  failure = '';
  wasOutage = false;
  loads = 0;

  /**
   * @param {HTMLElement} root
   * @param {() => Entry[]} recorded Returns the requests that the diagram knows.
   */
  constructor(root, recorded) {
    this.root = root;
    this.entries = recorded();
    const sheet = html('link', { rel: 'stylesheet', href: String(new URL('../../css/browser.css', import.meta.url)) });
    this.styled = new Promise((done) => Object.assign(sheet, { onload: done, onerror: done }));
    document.head.append(sheet);
    root.addEventListener('submit', (event) => {
      event.preventDefault();
      this.load();
    });
    root.addEventListener('click', ({ target }) => {
      if (!(target instanceof HTMLButtonElement && target.matches('.browser-suggestions *'))) return;
      this.open({ address: target.value });
    });
    root.addEventListener('change', () => this.draw());
    root.addEventListener('focusin', ({ target }) => target === this.input && this.renewOffers().catch(() => {}));
    root.addEventListener('input', (event) => {
      const isChosenOffer = !(event instanceof InputEvent) || event.inputType === 'insertReplacementText';
      if (event.target === this.input && isChosenOffer) this.load();
    });
    document.addEventListener('feed:batch', (event) => this.hear(/** @type {CustomEvent} */ (event).detail.traffic));
    document.addEventListener('feed:snapshot', () => queueMicrotask(() => this.restart(recorded())));
  }

  /** @type {(selector: string) => HTMLElement} */
  find = (selector) => /** @type {HTMLElement} */ (this.root.querySelector(selector));

  get input() {
    return /** @type {HTMLInputElement} */ (this.find('[name=address]'));
  }

  /** @param {Opening} opening A pane that the page restores loads nothing. */
  async open({ address, subject, passive, seed }) {
    const isNew = !this.input;
    try {
      if (isNew || subject || !this.input.value) await this.renewOffers(subject);
    } catch (error) {
      if (!this.input) this.root.replaceChildren(refusalPage(error));
      return;
    }
    const offered = this.root.querySelector(subject ? `option[data-subject="${CSS.escape(subject)}"]` : 'option');
    const scripted = isNew && document.querySelector('#lab article')?.getAttribute('data-browse');
    const wanted =
      address || (!subject && scripted) || ((subject || !this.input.value) && offered?.getAttribute('value'));
    if (wanted) this.input.value = wanted;
    if (!passive) this.find('.browser-bar button').focus();
    const isAsked = address || subject || (!passive && !this.own);
    if (isAsked && this.input.value) await this.load(seed);
  }

  /** Requests the entry points, and the first time also the controls. This sends nothing through the simulated network. */
  async renewOffers(subject = '') {
    const url = `${this.root.dataset.url}?${new URLSearchParams({ subject })}`;
    const [content] = await Promise.all([fragmentFrom(url), this.styled]);
    if (!this.input) return this.root.replaceChildren(content);
    const links = this.root.querySelectorAll('option[data-link]');
    return this.find('datalist').replaceChildren(...content.querySelectorAll('option'), ...links);
  }

  /** With a `seed`, the same cluster gives the same response. */
  async load(seed = '') {
    const number = ++this.loads;
    const [form, results] = [/** @type {HTMLFormElement} */ (this.input.form), this.find('.browser-results')];
    const body = new URLSearchParams({ address: this.input.value, seed });
    results.ariaBusy = 'true';
    const result = await fragmentFrom(form.action, {
      method: 'POST',
      body,
      headers: { ...HEADERS, 'X-CSRFToken': token() },
    })
      .then((content) => /** @type {HTMLElement} */ (content.firstElementChild))
      .catch(refusalPage);
    if (number !== this.loads) return;
    results.ariaBusy = 'false';
    this.show(result, `browser-frame-${number}`);
  }

  /** @type {(result: HTMLElement, frameName: string) => void} */
  show(result, frameName) {
    const { address, service = '', path, failed } = result.dataset;
    const results = this.find('.browser-results');
    if (failed === undefined) this.working = result;
    else if (this.working?.dataset.address !== address) this.working = null;
    for (const old of [...results.children]) if (old !== this.working) old.remove(); // a frame that moves is emptied
    result.querySelector('iframe')?.setAttribute('name', frameName);
    results.append(result);
    const form = result.querySelector('form');
    form?.setAttribute('target', frameName);
    form?.submit();
    for (const link of this.root.querySelectorAll('option[data-link]')) link.remove();
    this.find('datalist').append(result.querySelector('template')?.content ?? '');
    if (address) this.input.value = address;
    const wasOutage = Boolean(usersOf(this.entries, service, path)?.outcome);
    Object.assign(this, { own: result, shown: '', wasOutage });
    this.draw();
  }

  /** @param {Entry[]} entries Those of a new snapshot. A restore can have set the clock back before your load. */
  restart(entries) {
    this.entries = entries;
    const [own, newest] = [this.own?.dataset, entries.at(-1)?.end ?? 0];
    if (own?.time) own.time = String(Math.min(Number(own.time), newest));
    this.draw();
  }

  /** @param {Entry[]} [entries] */
  hear(entries) {
    if (!entries?.length) return;
    this.entries = [...this.entries, ...entries].slice(-ENTRIES_MAX);
    this.draw();
  }

  draw() {
    if (!this.own) return;
    const { service = '', path, time, failed } = this.own.dataset;
    const isFollowing = Boolean(service) && this.find('.browser-follow input').matches(':checked');
    const users = isFollowing ? usersOf(this.entries, service, path) : null;
    this.wasOutage ||= Boolean(users?.outcome);
    const own = { time: Number(time), hasFailed: failed !== undefined, wasOutage: this.wasOutage };
    if (this.shown === 'recovery' && users?.outcome) own.hasFailed = false; // your failure belongs to an earlier outage
    const shown = shownOf(own, users);
    const failure = users?.outcome ? `${users.outcome} ${users.status}` : '';
    if (this.shown === 'failure' && failure) {
      if (failure !== this.failure) this.switchTo('failure', users);
    } else if (shown !== this.shown) this.switchTo(shown, users);
    this.failure = failure;
    this.find('.browser-users').hidden = !isFollowing;
    const hasWhy = Boolean(this.root.querySelector('.browser-result:not([hidden]) .browser-why'));
    drawStrip(this.find('.browser-users'), users, service, hasWhy);
  }

  /** @type {(shown: string, users: Users | null) => void} */
  switchTo(shown, users) {
    const results = this.find('.browser-results');
    const hadFocus = results.contains(document.activeElement);
    this.shown = shown;
    this.message?.remove();
    this.message = null;
    if (shown === 'failure' && users) {
      const { host = '', service = '' } = this.own?.dataset ?? {};
      const template = /** @type {HTMLTemplateElement} */ (this.find('template[data-reasons]'));
      this.message = failurePage(template, users, { host, service });
    }
    if (shown === 'recovery' && !this.working) {
      this.message = messagePage(tr('The page works again for your users'), tr('Load it again to see it.'));
    }
    if (this.message) results.append(this.message);
    const page = /** @type {HTMLElement} */ (this.message ?? (shown === 'own' ? this.own : this.working));
    for (const each of results.children) each.toggleAttribute('hidden', each !== page);
    const why = /** @type {HTMLElement | null} */ (page.querySelector('.browser-why'));
    if (hadFocus) (why ?? this.find('.browser-bar button')).focus();
    const title = `${page.dataset.title}.`;
    const detail = page.querySelector('.browser-message p, .browser-status p')?.textContent?.trim() ?? '';
    setText(this.find('[role=status]'), detail.startsWith(title) ? detail : `${title} ${detail}`);
  }
}
