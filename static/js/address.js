// What the page's address keeps beside the open panel, so that a link shows what one sees: how close one looks, what is hidden, big type.

export const asked = (name) => new URL(location).searchParams.get(name);

/** Keep `value` under `name`, or nothing (null). No new step for the back button. */
export function keepAsked(name, value) {
  const address = new URL(location);
  if (value === null) address.searchParams.delete(name);
  else address.searchParams.set(name, value);
  const search = address.searchParams.toString().replaceAll('%2C', ',');
  history.replaceState(history.state, '', `${address.pathname}${search && `?${search}`}${address.hash}`);
}

/** Links to another language lead to what one sees by then. A browser remembers its language: an address that is passed on names none. */
export function linkLanguages() {
  if (asked('lang') !== null) keepAsked('lang', null);
  const aim = ({ currentTarget: link }) => {
    const address = new URL(location);
    address.searchParams.set('lang', link.dataset.language);
    link.href = address;
  };
  for (const link of document.querySelectorAll('a[data-language]')) for (const use of ['pointerdown', 'click']) link.addEventListener(use, aim);
}
