// The list of messages. It stays scrolled to the end if the reader was there, and
// otherwise counts the new messages. The arrow keys move from message to message.

import { $, count } from './parts.js';

let atEnd = true, missed = 0;
const scroll = $('scroll');
const distanceToEnd = () => scroll.scrollHeight - scroll.scrollTop - scroll.clientHeight;
const stick = () => { if (atEnd) scroll.scrollTop = scroll.scrollHeight; };

export function toEnd() {
  atEnd = true;
  stick();
  updateToEnd();
}

function updateToEnd() {
  if (atEnd) missed = 0;
  $('toend').hidden = distanceToEnd() < 240;
  $('toend').setAttribute('aria-label', missed ? `Go to the newest message, ${count(missed, 'new message')}` : 'Go to the newest message');
  $('missed').textContent = missed || '';
}

/** arrange makes nodes the children of parent. It does not touch nodes that are in the right position already, so that a playing video continues. */
export function arrange(parent, nodes) {
  const keep = new Set(nodes);
  for (const old of [...parent.children]) if (!keep.has(old)) old.remove();
  nodes.forEach((n, i) => { if (parent.children[i] !== n) parent.insertBefore(n, parent.children[i] ?? null); });
}

/** show fills the list of messages. end scrolls to the newest one; news is how many messages are new to the reader. */
export function show(nodes, { end = false, news = 0 } = {}) {
  const log = $('log'), below = scroll.scrollHeight - scroll.scrollTop, before = log.firstChild;
  arrange(log, nodes);
  if (end) atEnd = true;
  if (atEnd) stick();
  else if (before && log.firstChild !== before) scroll.scrollTop = scroll.scrollHeight - below; // earlier messages were added above
  if (!atEnd) missed += news;
  setTabStop(null);
  updateToEnd();
}

scroll.addEventListener('scroll', () => { atEnd = distanceToEnd() < 80; updateToEnd(); }, { passive: true });
const grows = new ResizeObserver(() => { stick(); updateToEnd(); });
for (const id of ['scroll', 'log', 'uploads']) grows.observe($(id));
$('toend').addEventListener('click', () => { toEnd(); $('text').focus(); });

/** setTabStop makes one message reachable by the Tab key: node, or the last one. */
function setTabStop(node) {
  const all = $('log').querySelectorAll('.msg');
  for (const m of $('log').querySelectorAll('.msg[tabindex="0"]')) m.tabIndex = -1;
  const one = node ?? all[all.length - 1];
  if (one) one.tabIndex = 0;
}

$('log').addEventListener('keydown', (e) => {
  if (!e.target.classList.contains('msg')) {
    if (e.key === 'Escape') e.target.closest('.msg')?.focus();
    return;
  }
  const all = [...$('log').querySelectorAll('.msg')], i = all.indexOf(e.target);
  const to = { ArrowUp: i - 1, ArrowDown: i + 1, Home: 0, End: all.length - 1 }[e.key];
  if (e.key === 'Enter') { e.preventDefault(); e.target.querySelector('.tools button')?.focus(); }
  if (e.key === 'Escape' || to === all.length) { e.preventDefault(); $('text').focus(); }
  if (to === undefined || !all[to]) return;
  e.preventDefault();
  setTabStop(all[to]);
  all[to].focus();
});
