// The text twin: htmx renews the tables and sends the commands; this only says what came of them, and when nothing comes.
import './commands.js';
import { listenEverywhere } from './keys.js';
import { watchRenewal } from './renewal.js';

const twin = document.getElementById('twin');
if (twin.hasAttribute('hx-get')) watchRenewal(twin, document.getElementById('was'), 2000);
listenEverywhere({ '/': () => document.querySelector('.text-find input').focus() });
