// @ts-check
// Tells you if your browser is too old. This is a classic script, so that it runs where the page's modules cannot.
(function () {
  if (window.CSS && CSS.supports('color', 'light-dark(red, red)')) return;
  const script = document.currentScript;
  addEventListener('DOMContentLoaded', function () {
    const notice = document.createElement('p');
    notice.setAttribute('role', 'alert');
    notice.textContent = script && script.getAttribute('data-message');
    notice.style.cssText = 'position:fixed;top:0;left:0;right:0;z-index:9999;margin:0;padding:1em';
    notice.style.background = 'white';
    notice.style.color = 'black';
    document.body.appendChild(notice);
  });
})();
