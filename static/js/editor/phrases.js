// What CodeMirror says by itself: in its search, in its lists, and to a screen reader. `$` is its place for a number.
import { EditorState } from '../../vendor/codemirror.js';
import { trc } from '../language.js';

export const phrases = EditorState.phrases.of({
  Find: trc('in the editor', 'Find'),
  Replace: trc('in the editor', 'Replace'),
  next: trc('in the editor', 'next'),
  previous: trc('in the editor', 'previous'),
  all: trc('in the editor', 'all'),
  'match case': trc('in the editor', 'match case'),
  regexp: trc('in the editor', 'regexp'),
  'by word': trc('in the editor', 'by word'),
  replace: trc('in the editor', 'replace'),
  'replace all': trc('in the editor', 'replace all'),
  close: trc('in the editor', 'close'),
  'current match': trc('in the editor', 'current match'),
  'on line': trc('in the editor', 'on line'),
  'replaced $ matches': trc('in the editor', 'replaced $ matches'),
  'replaced match on line $': trc('in the editor', 'replaced match on line $'),
  'Go to line': trc('in the editor', 'Go to line'),
  go: trc('in the editor', 'go'),
  Completions: trc('in the editor', 'Completions'),
  Diagnostics: trc('in the editor', 'Diagnostics'),
  'No diagnostics': trc('in the editor', 'No diagnostics'),
  'Selection deleted': trc('in the editor', 'Selection deleted'),
});
