// The chat with a bot: loads and draws new messages, presses the bot's buttons and
// shows its answers.

import { arrange, show, toEnd } from './log.js';
import { drawMessage, flash, summary } from './message.js';
import { $, api, day, el, safe, showError, toast } from './parts.js';
import { forward } from './send.js';
import { chatPath, state } from './state.js';
import { focusTextField, sendText, setAbout, setBlocked } from './write.js';

const step = 200; // messages that are drawn at first, and that each press of "Show earlier messages" adds

let rev = 0, drawn = new Map(), most = step;
const late = new Map(); // id of a callback query → null while its answer is late

export function openChat() {
  state.messages = new Map();
  drawn = new Map();
  rev = 0;
  most = step;
}

/** followChat loads the changes of the chat once. With first it loads all messages at once, otherwise it waits for a change. It returns 'reset' if the fake Telegram has been reset. */
export async function followChat(signal, first) {
  const news = await api('GET', `${chatPath()}?after_rev=${rev}&wait=${first ? 0 : 20}s`, undefined, signal);
  if (news.rev < rev) return 'reset';
  const changed = first || news.rev > rev;
  rev = news.rev;
  for (const m of news.messages) state.messages.set(m.id, m);
  for (const id of news.deleted) state.messages.delete(id);
  for (const a of news.answers) {
    if (late.get(a.query_id) === null) showAnswer(a);
    late.delete(a.query_id);
  }
  setBlocked(news.blocked === true);
  if (changed) draw(first, new Set(first ? [] : news.messages.filter((m) => !drawn.has(m.id)).map((m) => m.id)));
}

function draw(end, fresh = new Set()) {
  const list = [...state.messages.values()].sort((a, b) => a.id - b.id), shown = list.slice(-most), nodes = [], kept = new Map();
  const keep = (key, how, make) => {
    const before = drawn.get(key);
    if (!kept.has(key)) kept.set(key, before?.how === how ? before : { how, node: make() });
    return kept.get(key).node;
  };
  if (shown.length < list.length) nodes.push(earlier(list.length - shown.length));
  let today = '';
  const albums = new Map();
  shown.forEach((m, i) => {
    const d = day(m.date), how = { first: shown[i - 1]?.from !== m.from, last: shown[i + 1]?.from !== m.from, fresh: fresh.has(m.id) };
    if (d !== today) nodes.push(keep(today = d, '', () => el('div', { className: 'day' }, d)));
    const node = keep(m.id, [m.rev, how.first, how.last, state.messages.get(m.reply_to)?.rev].join(), () => drawMessage(m, how, actions));
    if (!m.grouped_id) return nodes.push(node);
    const album = keep(`album ${m.grouped_id}`, '', () => el('div', { className: `album${m.from === state.user ? ' mine' : ''}`, role: 'group', 'aria-label': 'Album' }));
    if (albums.has(album)) return albums.get(album).push(node);
    albums.set(album, [node]);
    nodes.push(album);
  });
  for (const [album, parts] of albums) arrange(album, parts);
  drawn = kept;
  if (!list.length) nodes.push(welcome());
  show(nodes, { end, news: [...fresh].filter((id) => state.messages.get(id)?.from !== state.user).length });
}

function welcome() {
  if (state.current.id !== state.info.bots[0]?.id) return el('div', { className: 'nothing' }, el('b', {}, 'No messages yet'), 'This is a helper bot. It only downloads files for the library and does not answer messages.');
  return el('div', { className: 'nothing' }, el('b', {}, 'No messages yet'), 'Press Start, or drop a film here to add it to the library.',
    el('br'), el('button', { type: 'button', className: 'solid', onclick: () => { focusTextField(); sendText('/start'); } }, 'Start'));
}

function earlier(n) {
  const more = () => { most += step; draw(false); };
  return el('button', { type: 'button', className: 'soft earlier', onclick: more }, `Show earlier messages (${n})`);
}

const actions = {
  reply: (m) => setAbout({ reply: m }, summary(m)),
  edit: (m) => setAbout({ edit: m }, summary(m)),
  forward,
  remove: (m) => api('DELETE', `${chatPath()}/messages/${m.id}`).catch(showError),
  command: async (text) => { if (await sendText(text)) toEnd(); },
  goTo(id) {
    if (!state.messages.has(id)) toast('That message was deleted.');
    else if (!flash(id)) { most = Infinity; draw(false); flash(id); }
  },
  async press(m, row, column) {
    try {
      const got = await api('POST', `${chatPath()}/press`, { message_id: m.id, row, column, wait: '10s' });
      if (got.answered) showAnswer(got.answer);
      else {
        late.set(got.query_id, null);
        toast('The bot did not answer within 10 seconds. Check that TelePlay is running. A late answer will still be shown.');
      }
    } catch (err) { showError(err); }
  },
};

function showAnswer(a) {
  if (a.text && a.alert) { $('alerttext').textContent = a.text; $('alert').showModal(); } else if (a.text) toast(a.text);
  if (safe(a.url)) window.open(a.url, '_blank', 'noopener');
}

/** editLast starts to edit the user's own newest message. ArrowUp in an empty text field calls it. */
export function editLast() {
  const own = [...state.messages.values()].filter((m) => m.from === state.user && m.text).sort((a, b) => b.id - a.id)[0];
  if (own) actions.edit(own);
}
