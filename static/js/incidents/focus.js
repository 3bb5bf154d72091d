// @ts-check
// Points the diagram at an incident. A lab, a demo, a link and the user's own choice all take precedence.
import { asked, keepAsked } from '../address.js';
import { isMatrix, level, setLevel } from '../level.js';
import { closePart, openDetail, openPart } from '../parts/open.js';
import { aimsAtDiagram } from '../pointer.js';
import { rememberedLevel } from '../top-bar/view-switch.js';
import { report } from './report.js';

/** The focus of the incident whose reasons the user has opened, or else of the first. */
export function incidentFocus() {
  if (document.getElementById('lab') || document.getElementById('caption')) return undefined;
  const opened = document.getElementById('incident-list')?.querySelector('details[open]')?.id;
  const list = report()?.focus ?? [];
  return list.find(({ key }) => opened === `reasons-${key}`) ?? list[0];
}

/** Shows the Application view for a field that does not fit, and opens an overloaded workload. */
export class ViewChooser {
  /** @type {Set<string> | null} The keys of the incidents that must not change the view any more. */
  settled = null;
  opened = { key: '', part: '' };
  isLevelChosen = false;

  constructor() {
    for (const type of ['levelchange', 'partschange']) document.addEventListener(type, () => this.onChoice());
    for (const type of ['pointerdown', 'keydown'])
      document.getElementById('stage')?.addEventListener(type, () => this.onChoice());
  }

  onChoice() {
    this.isLevelChosen = true;
    this.opened = { key: '', part: '' };
    for (const { key } of report()?.focus ?? []) this.settled?.add(key);
  }

  /** Call this with each report of the present. It changes nothing while the user aims at the diagram. */
  update() {
    if (report()?.isUnknown || (this.settled && aimsAtDiagram())) return;
    const keys = (report()?.focus ?? []).map(({ key }) => key);
    const isChosen = this.isLevelChosen || ['level', 'parts', 'zoom'].some(asked) || rememberedLevel();
    this.settled ??= new Set(isChosen ? keys : []);
    if (this.opened.part && !keys.includes(this.opened.key)) closePart(this.opened.part);
    const focus = incidentFocus();
    if (!focus || this.settled.has(focus.key) || openDetail() || isMatrix() || location.hash) return;
    if (focus.part) {
      openPart(focus.part);
      this.opened = focus;
    } else if (focus.has_mismatch && !isChosen && level() === 'components') {
      setLevel('application');
      keepAsked('level', 'application');
    }
  }
}
