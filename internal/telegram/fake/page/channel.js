// The posts of a channel, read-only, and the button that adds the bots to a channel of a user.

import { show } from './log.js';
import { facts, fileLink, icons, label, thumb } from './media.js';
import { $, api, count, day, el, icon, moment } from './parts.js';
import { channelOf, nameOf, state } from './state.js';

const most = 1000; // number of the newest posts that are shown; one response has no more

let drawn = '';
let hasBot = false; // the main bot is in the open channel

const isStorage = () => !channelOf(state.current.id)?.owner;

export async function followChannel(signal, first) {
  const path = `/channels/${state.current.id}/messages`;
  let page = await api('GET', path, undefined, signal);
  const cut = page.last_id > most && page.messages.length === most;
  if (cut) page = await api('GET', `${path}?after=${page.last_id - most}`, undefined, signal);
  const text = JSON.stringify(page.messages);
  if (first || text !== drawn) draw(page.messages, cut, first);
  drawn = text;
  if (isStorage()) return;
  const { members } = await api('GET', `/channels/${state.current.id}/members`, undefined, signal);
  $('channelbots').hidden = !members.some((m) => m.account === state.user && m.role === 'admin');
  drawButton(members.some((m) => m.account === state.info.bots[0]?.id));
}

function drawButton(added) {
  hasBot = added;
  $('channelbots').textContent = `${added ? 'Remove' : 'Add'} the ${state.info.bots.length === 1 ? 'bot' : 'bots'}`;
  $('channelbots').className = added ? 'soft' : 'solid';
}

/** switchBots adds all bots to the open channel, as admins without rights, or removes them. It returns true if it has added them. */
export async function switchBots() {
  const add = !hasBot, path = `/channels/${state.current.id}/members`;
  const change = { role: add ? 'admin' : 'none', rights: [], actor: state.user };
  for (const bot of state.info.bots.toReversed()) await api('PUT', `${path}/${bot.id}`, change); // the main bot comes last, and finds its helpers there
  drawButton(add);
  return add;
}

function draw(messages, cut, first) {
  const nodes = [], total = messages.reduce((n, p) => n + (p.media?.size ?? 0), 0);
  nodes.push(el('p', { className: 'day' }, messages.length ? `${cut ? 'The newest ' : ''}${count(messages.length, 'post')}, ${facts({ size: total })}` : 'No posts'));
  let today = '';
  for (const p of messages) {
    const d = day(p.date);
    if (d !== today) nodes.push(el('div', { className: 'day' }, today = d));
    nodes.push(post(p));
  }
  if (!messages.length) nodes.push(el('div', { className: 'nothing' }, el('b', {}, 'The channel is empty'), isStorage() && 'Send a file to the main bot: it is stored here.'));
  show(nodes, { end: first });
}

function post(p) {
  const name = p.media ? p.media.file_name || p.text || label[p.media.kind] : p.text;
  const picture = el('i', {}, icon(icons[p.media?.kind ?? 'text'] ?? 'file')), small = p.media && thumb(p.media);
  if (small) picture.append(small);
  return el('article', { className: 'post', 'aria-label': `Post ${p.id}` }, el('em', {}, p.id), picture,
    el('span', {}, el('b', {}, p.media ? el('a', { href: fileLink(p.media), download: p.media.file_name || 'file', title: `Save ${name}` }, name) : name),
      p.media && p.text && p.text !== name && el('small', {}, `“${p.text}”`),
      p.media && el('small', {}, facts(p.media)),
      el('small', {}, `${isStorage() ? 'stored' : 'posted'} by ${p.posted_by ? nameOf(p.posted_by) : 'the owner'}${p.media ? ` in data centre ${p.media.dc}` : ''}`)),
    el('time', { dateTime: p.date }, moment(p.date)));
}
