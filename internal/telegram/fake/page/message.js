// Draws one message with its buttons and its tools: reply, forward, edit and delete.

import { media } from './media.js';
import { $, clock, el, icon, moment, safe, tool } from './parts.js';
import { nameOf, state } from './state.js';
import { format } from './text.js';

export const summary = (m) => m.text || m.media?.file_name || { photo: 'Photo', voice: 'Voice message', video_note: 'Video note' }[m.media?.kind] || 'File';

/** drawMessage returns the element for the message m. how says whether m is the first or last of several messages in a row from the same sender, and whether it is new: {first, last, fresh}. actions has a function for each thing that the user can do: {reply, edit, forward, remove, press, command, goTo}. */
export function drawMessage(m, how, actions) {
  const mine = m.from === state.user, quoted = m.reply_to && state.messages.get(m.reply_to);
  const bubble = el('div', { className: 'bubble', dir: 'auto' },
    m.forwarded_from !== undefined && el('div', { className: 'fwd', dir: 'ltr' }, `Forwarded from ${nameOf(m.forwarded_from)}`),
    m.reply_to && el('button', { type: 'button', className: 'quote', dir: 'auto', title: 'Go to that message', onclick: () => actions.goTo(m.reply_to) }, quoted ? summary(quoted) : 'Deleted message'),
    m.media && el('div', { dir: 'ltr' }, media(m.media)),
    m.text && el('span', { className: 'body' }, ...format(m.text, m.entities, actions.command)),
    el('span', { className: 'meta', dir: 'ltr' }, m.protected && el('span', { title: 'Protected: it cannot be forwarded' }, icon('lock')),
      m.edited && el('span', { className: 'edited', title: `Edited ${moment(m.edited)}` }, 'edited '), el('time', { dateTime: m.date, title: moment(m.date) }, clock(m.date))));
  const node = el('article', {
    id: `m${m.id}`, tabIndex: -1, 'aria-label': `${mine ? 'You' : nameOf(m.from)}, ${clock(m.date)}`,
    className: ['msg', mine && 'mine', how.first && 'first', how.last && 'last', how.fresh && 'new', m.media && 'with-media'].filter(Boolean).join(' '),
  },
  bubble,
  m.buttons?.length > 0 && el('div', { className: 'keys' }, ...m.buttons.map((row, r) => el('div', {}, ...row.map((b, c) => key(m, b, r, c, actions))))),
  el('div', { className: 'tools', role: 'group', 'aria-label': 'Message actions' }, tool('reply', 'Reply', () => actions.reply(m)), tool('forward', 'Forward to the bot', () => actions.forward(m)),
    mine && tool('edit', 'Edit', () => actions.edit(m)), tool('bin', 'Delete for both', () => actions.remove(m))));
  bubble.addEventListener('click', (e) => {
    if (e.target.closest('a, button, audio, video')) return;
    document.querySelector(`.msg.open:not(#m${m.id})`)?.classList.remove('open');
    if (node.classList.toggle('open')) node.querySelector('.tools').scrollIntoView({ block: 'nearest' });
  });
  return node;
}

function key(m, b, row, column, actions) {
  const url = safe(b.url ?? b.web_app);
  if (url) return el('a', { className: 'key', href: url, target: '_blank', rel: 'noopener', title: url }, el('span', { dir: 'auto' }, b.text), icon(b.web_app ? 'app' : 'out'));
  return el('button', { type: 'button', className: 'key', onclick: async (e) => {
    const pressed = e.currentTarget;
    if (pressed.ariaBusy === 'true') return;
    pressed.ariaBusy = 'true';
    await actions.press(m, row, column);
    pressed.ariaBusy = null;
  } }, el('span', { dir: 'auto' }, b.text));
}

/** flash scrolls to a message and highlights it. It returns false if the message is not drawn. */
export function flash(id) {
  const node = $(`m${id}`);
  if (!node) return false;
  node.scrollIntoView({ behavior: 'smooth', block: 'center' });
  node.classList.remove('flash');
  requestAnimationFrame(() => node.classList.add('flash'));
  return true;
}
