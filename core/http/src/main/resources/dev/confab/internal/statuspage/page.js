'use strict';

// Shows what is new every two seconds, while somebody looks. What has not changed stays as it is: the reader keeps the
// place, what is opened, and what is selected.

const INTERVAL_MILLIS = 2000;

function isKept(name) {
  return name === 'open' || name === 'hidden';
}

function copyAttributes(from, to) {
  for (const { name, value } of from.attributes) {
    if (!isKept(name) && to.getAttribute(name) !== value) to.setAttribute(name, value);
  }
  for (const { name } of [...to.attributes]) {
    if (!isKept(name) && !from.hasAttribute(name)) to.removeAttribute(name);
  }
}

function isSame(one, other) {
  return one && one.nodeName === other.nodeName && one.id === other.id;
}

function update(old, fresh) {
  if (old.nodeType !== Node.ELEMENT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data;
    return;
  }
  copyAttributes(fresh, old);
  let next = old.firstChild;
  for (const child of [...fresh.childNodes]) {
    const known = child.id ? [...old.children].find(each => each.id === child.id) : null;
    if (known && known !== next) old.insertBefore(known, next);
    const present = known || next;
    if (isSame(present, child)) {
      update(present, child);
      next = present.nextSibling;
    } else {
      old.insertBefore(child, next);
    }
  }
  while (next) {
    const gone = next;
    next = next.nextSibling;
    gone.remove();
  }
}

// Browsers break lines after a dash, which tears "--to" apart. A word in a box of its own moves to the next line whole.
function keepWordsWhole(page) {
  for (const code of page.querySelectorAll('code')) {
    const box = word => Object.assign(page.createElement('span'), { textContent: word });
    code.replaceChildren(...code.textContent.split(/( +)/).map(part => part.trim() ? box(part) : part));
    code.className = 'words';
  }
}

async function refresh() {
  if (document.hidden) return;
  const lost = document.getElementById('lost');
  try {
    const answer = await fetch(location.href, { headers: { Accept: 'text/html' }, signal: AbortSignal.timeout(10000) });
    if (!answer.ok) throw new Error(answer.statusText);
    const fresh = new DOMParser().parseFromString(await answer.text(), 'text/html');
    document.title = fresh.title;
    document.querySelector('link[rel=icon]').href = fresh.querySelector('link[rel=icon]').href;
    keepWordsWhole(fresh);
    update(document.body, fresh.body);
    document.getElementById('lost').hidden = true;
  } catch (e) {
    lost.hidden = false;
  }
}

async function refreshForEver() {
  await refresh();
  setTimeout(refreshForEver, INTERVAL_MILLIS);
}

keepWordsWhole(document);
document.addEventListener('visibilitychange', refresh);
setTimeout(refreshForEver, INTERVAL_MILLIS);
