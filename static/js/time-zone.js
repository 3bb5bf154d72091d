// Preselects the browser's time zone for a new class.
const local = Intl.DateTimeFormat().resolvedOptions().timeZone;
const canonical = (name) => {
  try {
    return Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone;
  } catch {
    return '';
  }
};

// A browser may report an old name, such as Asia/Calcutta, which the server lists only as Asia/Kolkata.
for (const select of document.querySelectorAll('[data-use-local-time-zone]')) {
  const options = [...select.options];
  const match = options.find((option) => option.value === local) ?? options.find((option) => canonical(option.value) === local);
  if (match) match.selected = true;
}
