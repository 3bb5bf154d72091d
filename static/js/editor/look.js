// How the editor looks: the page's own colours and type, in light and dark.
import { EditorView, HighlightStyle, syntaxHighlighting, tags } from '../../vendor/codemirror.js';

const frame = EditorView.theme({
  '&': { backgroundColor: 'var(--raise)', color: 'var(--ink)', fontSize: '12.5px', border: '1px solid var(--line)', borderRadius: '10px' },
  '&.cm-focused': { outline: '2px solid var(--focus)', outlineOffset: '1px' },
  '.cm-scroller': { overflow: 'auto', fontFamily: 'var(--mono)', lineHeight: '1.5', borderRadius: '10px' },
  '.cm-content': { caretColor: 'var(--ink)', padding: '8px 0' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)', borderLeftWidth: '2px' },
  '.cm-gutters': { backgroundColor: 'var(--soft)', color: 'var(--mute)', border: '0' },
  '.cm-activeLine': { backgroundColor: 'color-mix(in oklab, var(--api) 6%, transparent)' },
  '.cm-activeLineGutter': { backgroundColor: 'transparent', color: 'var(--ink)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': { background: 'color-mix(in oklab, var(--api) 24%, var(--raise))' },
  '.cm-tooltip': { backgroundColor: 'var(--panel)', color: 'var(--ink)', border: '1px solid var(--line)', borderRadius: '9px', boxShadow: '0 12px 32px rgb(0 0 0 / 18%)', overflow: 'hidden' },
  '.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)', fontSize: '12px' },
  '.cm-tooltip-autocomplete > ul > li': { padding: '3px 9px' },
  '.cm-tooltip-autocomplete > ul > li[aria-selected]': { backgroundColor: 'var(--ink)', color: 'var(--bg)' },
  '.cm-completionDetail': { fontStyle: 'normal', opacity: '.75', marginLeft: '10px' },
  '.cm-completionInfo, .explained': { padding: '8px 12px', maxWidth: '380px', fontFamily: 'var(--sans)', fontSize: '12.5px', lineHeight: '1.4' },
  '.explained p': { margin: '3px 0 0' },
  '.cm-panels': { backgroundColor: 'var(--soft)', color: 'var(--ink)', borderColor: 'var(--line)' },
  '.cm-panels button, .cm-panels input': { background: 'var(--raise)', color: 'var(--ink)', border: '1px solid var(--line)', borderRadius: '6px' },
  '.cm-panels-bottom': { borderRadius: '0 0 10px 10px' },
  '.cm-panels .cm-vim-panel': { padding: '2px 10px', minHeight: '22px', alignItems: 'center' },
  '.cm-vim-panel *': { fontFamily: 'var(--mono) !important', color: 'inherit !important' }, // the library sets both on its elements
  '.cm-panels .cm-vim-panel input': { padding: '0', border: '0', borderRadius: '0', background: 'none', fontSize: 'inherit' },
  '&.cm-focused .cm-fat-cursor': { background: 'var(--ink) !important', color: 'var(--raise) !important' },
  '&.no-matches .cm-content .cm-searchMatch': { background: 'none' },
  '.cm-diagnostic': { fontFamily: 'var(--sans)', fontSize: '12.5px', padding: '5px 10px' },
  '.cm-diagnostic-error': { borderLeftColor: 'var(--bad)' },
});

const text = HighlightStyle.define([
  { tag: tags.definition(tags.propertyName), color: 'var(--api)' },
  { tag: tags.keyword, color: 'var(--api)' },
  { tag: [tags.string, tags.content], color: 'var(--ok)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--brand)' },
  { tag: tags.comment, color: 'var(--mute)' },
  { tag: [tags.separator, tags.punctuation, tags.meta], color: 'var(--mute)' },
]);

export const look = [frame, syntaxHighlighting(text)];
