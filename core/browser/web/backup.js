// @ts-check
// Exports and imports the whole save, and reminds the visitor to export it.
import { showAddressHint } from './address-hint.js';
import { button, frame, notify, showBar, withdraw } from './messages.js';
import { Server, temporaryRoot } from './server.js';
import { html, saveBlob } from './static/js/dom.js';
import { language, tr } from './static/js/language.js';
import { keep, kept } from './static/js/memory.js';
import { SITE, readSave } from './storage.js';

const EXPORTED_AT = `${SITE} exported`;
const REMIND_AT = `${SITE} remind`; // empty while all work is exported
const FIRST_REMINDER_MS = 20 * 60_000; // within the first visit, because Safari can delete the work before the next
const NEXT_REMINDER_MS = 24 * 60 * 60_000;
const FILE_BYTES_MAX = 256 << 20; // twice the largest database that saves.py saves
const REMINDER = tr('Your recent work is stored only in this browser, which can delete it. Export it to keep a copy.');
const HAS_SECRETS = tr('An export includes your Secrets.');
const OUTDATED = tr('The file has your last save. It lacks the changes that could not be saved.');
const CHECKING = tr('Checking the file…');
const NEWER = tr('The file is from a newer version of this site. Your saved work is unchanged.');
const DAMAGED = tr('The file is damaged, or is not an export of all work. Your saved work is unchanged.');
const UNCHECKED = tr(
  'The file could not be checked. Check your connection, and try again. Your saved work is unchanged.',
);
/** By the type of the server's failure. Any other type means that the file is damaged. */
const PROBLEMS = /** @type {Record<string, string>} */ ({
  NewerSave: NEWER,
  LoadError: UNCHECKED,
  LostConnection: UNCHECKED,
  DamagedFile: UNCHECKED,
});

/** @type {(program: import('./download.js').Program, save: Uint8Array) => Promise<string>} Empty if it can be used. */
async function problemWith(program, save) {
  let problem = DAMAGED;
  const trial = new Server(temporaryRoot(), program, save, (type) => {
    problem = PROBLEMS[type] ?? DAMAGED;
    trial.stop();
  });
  await trial.isListening;
  const home = await fetch(`${trial.root}/`).finally(() => trial.stop());
  return home.ok ? '' : problem;
}

export class Backup {
  hasAskedForPersistence = false;
  controls = [this.exportButton(), button(tr('Import all work'), () => this.chooseFile())];

  /**
   * @param {Server} server
   * @param {(save: Uint8Array<ArrayBuffer>) => unknown} replaceSave
   */
  constructor(server, replaceSave) {
    this.server = server;
    this.replaceSave = replaceSave;
    server.onAction = () => this.noteAction();
    server.saving.extraButtons = [this.exportButton()];
    frame.addEventListener('load', () => {
      this.showControls();
      this.remindIfDue(); // between two pages, it interrupts no task
    });
  }

  noteAction() {
    if (!kept(REMIND_AT)) keep(REMIND_AT, String(Date.now() + FIRST_REMINDER_MS));
    if (!this.hasAskedForPersistence) navigator.storage?.persist?.().catch(() => {}); // Firefox asks the visitor
    this.hasAskedForPersistence = true;
  }

  showControls() {
    const isDashboard = frame.contentDocument?.body?.classList.contains('stage');
    if (isDashboard) return showAddressHint();
    const exportedAt = Number(kept(EXPORTED_AT));
    const date = new Date(exportedAt).toLocaleDateString(language, { dateStyle: 'medium' });
    const text = exportedAt
      ? tr('Your work is stored in this browser. You last exported it on {date}.', { date })
      : tr('Your work is stored only in this browser.');
    return showBar(`${text} ${HAS_SECRETS}`, ...this.controls);
  }

  exportButton() {
    return button(tr('Export all work'), () => this.export());
  }

  remindIfDue() {
    const remindAt = Number(kept(REMIND_AT));
    if (!remindAt || Date.now() < remindAt) return;
    keep(REMIND_AT, String(Date.now() + NEXT_REMINDER_MS));
    const later = button(tr('Remind me later'), () => withdraw(REMINDER));
    notify(REMINDER, this.exportButton(), later);
  }

  async export() {
    const current = await this.server.saving.save();
    const save = current ?? (await readSave('latest')); // the work can be too large to save
    if (!save) return;
    const day = new Date().toISOString().slice(0, 10);
    saveBlob(new Blob([save]), `cluster-viz-${day}.cvsave`); // Safari would unpack a .zip
    if (current) this.noteExport();
    else notify(OUTDATED);
  }

  noteExport() {
    keep(EXPORTED_AT, String(Date.now()));
    keep(REMIND_AT, '');
    withdraw(REMINDER);
    this.showControls();
  }

  chooseFile() {
    const input = html('input', { type: 'file' });
    input.onchange = () => input.files?.[0] && this.import(input.files[0]).catch(() => notify(DAMAGED));
    input.click();
  }

  /** @param {File} file Replaces the save only after another server has started from it. */
  async import(file) {
    if (file.size > FILE_BYTES_MAX) return notify(DAMAGED);
    notify(CHECKING);
    const save = new Uint8Array(await file.arrayBuffer());
    const problem = await problemWith(this.server.program, save);
    if (problem) return notify(problem);
    withdraw(CHECKING);
    if (!confirm(tr('Replace all your progress and clusters with those in {name}?', { name: file.name }))) return;
    await this.replaceSave(save);
  }
}
