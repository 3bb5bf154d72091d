// @ts-check
// <cluster-history> shows lanes, markers and charts on one axis. Its code loads when it is first visible. It draws into a shadow root,
// so htmx can morph the page around it. It sends `history:seek` with the time that the user selects.
//
// data-src         the URLs of one or two histories, separated by a space
// data-histories   a JSON list of histories
// data-period      the title of the period that the URLs return
// data-live        reload regularly
// data-table       start with the text view
// data-compact     only a picture, for a page that has the same facts as text

export class HistoryElement extends HTMLElement {
  static observedAttributes = ['data-src', 'data-histories'];

  /** @type {Promise<import('./view.js').HistoryView> | undefined} */
  view;

  connectedCallback() {
    if (!this.hidden) this.mount();
  }

  mount() {
    return (this.view ??= import('./view.js').then(({ mountHistory }) => mountHistory(this)));
  }

  /** @type {(name: string, before: string, after: string) => void} */
  attributeChangedCallback(name, before, after) {
    if (before !== after) this.view?.then((view) => view.load());
  }
}

customElements.define('cluster-history', HistoryElement);
