// The chat page is a small messenger that uses the control API of the fake Telegram.
// This file selects the user and the open chat or channel, and keeps loading new
// messages.

import { followChannel, switchBots } from './channel.js';
import { editLast, followChat, openChat } from './chat.js';
import { forgetThumbs } from './media.js';
import { $, api, count, el, showError, sleep } from './parts.js';
import { botOf, channelOf, loadInfo, nameOf, reportLanguage, state, userName } from './state.js';
import { block, keys, openDraft } from './write.js';

let stop = new AbortController(); // stops the updates of the open chat or channel

// ——— the list of chats ———

const ownedBy = (channel) => `${channel.kind} of ${nameOf(channel.owner)}`;

function drawSide() {
  const { info } = state, [first, ...helpers] = info.bots;
  $('user').replaceChildren(...info.users.map((u) => el('option', { value: u.id, selected: u.id === state.user }, userName(u))));
  $('bots').replaceChildren(...(first ? [entry('bot', first.id, `@${first.username}`, [first.revoked ? 'its token was revoked' : 'stores your files'], first.username)] : []));
  $('helpers').replaceChildren(...helpers.map((b) => entry('bot', b.id, `@${b.username}`, [b.revoked ? 'its token was revoked' : 'only downloads files'], b.username)));
  $('helperbox').hidden = !helpers.length;
  $('helpercount').textContent = count(helpers.length, 'helper bot');
  $('channels').replaceChildren(...info.channels.map((c) => entry('channel', c.id, c.title, [c.owner ? ownedBy(c) : 'files that the bots stored', c.protected && 'protected'], c.title)));
  $('foot').textContent = `Seed ${info.seed} · data centres ${[...new Set(info.dcs.map((d) => d.id))].join(', ')}`;
  markCurrent();
}

function face(node, id, name) {
  node.textContent = /\d+/.exec(name)?.[0] ?? [...name][0]?.toUpperCase() ?? '?';
  node.style.setProperty('--hue', String((Number(id) * 137) % 360));
  return node;
}

function entry(kind, id, title, facts, name) {
  return el('li', {}, el('button', { type: 'button', 'data-chat': `${kind}=${id}`, onclick: () => go(kind, id) },
    face(el('span', { className: 'face', 'aria-hidden': 'true' }), id, name),
    el('span', {}, el('b', {}, title), el('small', {}, facts.filter(Boolean).join(' · ')))));
}

function markCurrent() {
  for (const b of document.querySelectorAll('[data-chat]')) {
    const current = state.current && b.dataset.chat === `${state.current.kind}=${state.current.id}`;
    current ? b.setAttribute('aria-current', 'true') : b.removeAttribute('aria-current');
    if (current && b.closest('details')) b.closest('details').open = true;
  }
}

// ——— the open chat or channel ———

// The URL contains the user and the open chat or channel. So Reload and Back work, and
// each tab can have another user.
const go = (kind, id) => { location.hash = `${kind}=${id}&user=${state.user}`; };

function route() {
  const want = new URLSearchParams(location.hash.slice(1));
  if (state.info.users.some((u) => u.id === Number(want.get('user')))) state.user = Number(want.get('user'));
  $('user').value = String(state.user);
  for (const kind of ['bot', 'channel']) if (want.has(kind)) return open(kind, Number(want.get(kind)));
  if (matchMedia('(min-width: 761px)').matches && state.info.bots[0]) return open('bot', state.info.bots[0].id);
  stop.abort();
  state.current = null;
  document.body.dataset.view = 'list';
}

function open(kind, id) {
  stop.abort();
  stop = new AbortController();
  state.current = { kind, id };
  document.body.dataset.view = 'talk';
  const chat = kind === 'bot', name = chat ? botOf(id)?.username : channelOf(id)?.title;
  $('title').textContent = chat ? `@${name ?? id}` : name ?? id;
  $('subtitle').textContent = chat ? `you are ${nameOf(state.user)}` : channelOf(id)?.owner ? ownedBy(channelOf(id)) : 'storage channel, read-only';
  face($('face'), id, name ?? '?');
  document.title = `${$('title').textContent} · Fake Telegram`;
  $('composer').hidden = $('chatmenubutton').hidden = !chat;
  $('blocked').hidden = $('channelbots').hidden = true;
  $('login').hidden = !chat || id !== state.info.bots[0]?.id;
  $('login').href = `/login?user=${state.user}&bot=${id}`;
  $('log').replaceChildren();
  $('toend').hidden = true;
  markCurrent();
  openChat();
  if (chat) openDraft();
  follow(chat ? followChat : followChannel, chat ? 0 : 2000, stop.signal);
}

/** follow loads new messages until signal stops it. After a reset or a lost connection it reloads everything, because users, bots and chats may have changed. */
async function follow(once, pause, signal) {
  for (let first = true, lost = false; !signal.aborted; first = false) {
    try {
      if (lost) return await begin();
      if (first && state.current.kind === 'bot') await reportLanguage();
      if (signal.aborted) return;
      lost = await once(signal, first) === 'reset';
      if (!lost) await sleep(pause, signal);
    } catch (err) {
      if (signal.aborted) return;
      const refused = err.status < 500; // the chat does not exist, or no longer
      if (refused && first) return $('log').replaceChildren(el('div', { className: 'nothing' }, el('b', {}, 'This chat does not exist'), 'Choose another one from the list.'));
      $('lost').hidden = refused;
      lost = true;
      await sleep(1000, signal);
    }
  }
}

async function begin() {
  await loadInfo();
  $('lost').hidden = true;
  forgetThumbs();
  drawSide();
  route();
}

// ——— event listeners and start ———

$('user').addEventListener('change', () => {
  state.user = Number($('user').value);
  if (state.current) go(state.current.kind, state.current.id);
});
$('adduser').addEventListener('click', () => { $('newname').value = ''; $('person').returnValue = ''; $('person').showModal(); });
$('person').addEventListener('close', async () => {
  const name = $('newname').value.trim();
  if ($('person').returnValue !== 'add' || !name) return;
  const [first_name, ...rest] = name.split(/\s+/);
  try {
    const made = await api('POST', '/users', { first_name, last_name: rest.join(' ') || undefined });
    await loadInfo();
    state.user = made.id;
    drawSide();
    if (state.info.bots[0]) go('bot', state.info.bots[0].id);
  } catch (err) { showError(err); }
});
$('block').addEventListener('click', () => { $('chatmenu').hidePopover(); block(!$('block').dataset.blocked); });
$('unblock').addEventListener('click', () => block(false));
$('channelbots').addEventListener('click', async () => {
  try {
    if (await switchBots()) go('bot', state.info.bots[0].id); // the main bot writes to the user who has added it
  } catch (err) { showError(err); }
});
$('back').addEventListener('click', () => { location.hash = ''; });
for (const b of document.querySelectorAll('[data-close]')) b.addEventListener('click', () => b.closest('dialog').close(''));
addEventListener('hashchange', route);
for (const button of document.querySelectorAll('[popovertarget]')) { // place each menu above or below its button
  const menu = $(button.getAttribute('popovertarget'));
  menu.addEventListener('toggle', (e) => {
    button.ariaExpanded = String(e.newState === 'open');
    if (e.newState !== 'open') return;
    const b = button.getBoundingClientRect(), high = menu.offsetHeight;
    menu.style.left = `${Math.max(8, Math.min(b.right - menu.offsetWidth, innerWidth - menu.offsetWidth - 8))}px`;
    menu.style.top = `${b.top > high + 16 ? b.top - high - 6 : b.bottom + 6}px`;
    menu.querySelector('button')?.focus();
  });
}
keys(editLast);

for (;;) {
  try { await begin(); break; } catch { $('lost').hidden = false; await sleep(1000); }
}
