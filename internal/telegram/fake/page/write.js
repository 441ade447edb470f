// The text field with the list of commands, and the message that is replied to or
// edited. Each chat keeps its unsent text, also after a reload of the page.

import { toEnd } from './log.js';
import { $, api, el, showError, toast } from './parts.js';
import { chatPath, menuOf, nameOf, state } from './state.js';

let about = null; // {edit | reply: Message}
let chat = ''; // the chat whose draft is in the text field

const textField = $('text');
const draft = () => `draft:${chat}`;
const drafts = { get: (k) => { try { return localStorage.getItem(k) ?? ''; } catch { return ''; } }, set: (k, v) => { try { v ? localStorage.setItem(k, v) : localStorage.removeItem(k); } catch { /* without storage a reload loses the draft */ } } };

function fill(text) {
  textField.value = text;
  grow();
}

function grow() {
  textField.style.height = 'auto';
  textField.style.height = `${textField.scrollHeight + 2}px`;
}

export function openDraft() {
  chat = `${state.user}/${state.current.id}`;
  about = null;
  $('about').hidden = true;
  hideCommands();
  fill(drafts.get(draft()));
  focusTextField();
}

/** focusTextField focuses the text field, except on touch devices, where that would open the keyboard. */
export function focusTextField() {
  if (matchMedia('(hover: hover)').matches) textField.focus();
}

/** setAbout sets the message that the next text replies to or edits; null = none. */
export function setAbout(a, summary) {
  if (about?.edit) fill(drafts.get(draft()));
  about = a;
  $('about').hidden = !a;
  if (!a) return;
  $('aboutwhat').textContent = a.edit ? 'Edit your message' : `Reply to ${nameOf(a.reply.from)}`;
  $('abouttext').textContent = summary;
  if (a.edit) fill(a.edit.text);
  textField.focus();
}

/** takeReply returns the id of the message that is replied to, and ends the reply. */
export function takeReply() {
  const id = about?.reply?.id;
  if (id) setAbout(null);
  return id;
}

export function setBlocked(blocked) {
  $('blocked').hidden = !blocked;
  $('block').textContent = blocked ? 'Unblock the bot' : 'Block the bot';
  $('block').dataset.blocked = blocked ? 'yes' : '';
}

export async function block(blocked) {
  try {
    await api('PATCH', chatPath(), { blocked });
    setBlocked(blocked);
  } catch (err) { showError(err); }
}

export async function sendText(text) {
  const a = about;
  try {
    if (a?.edit) await api('PATCH', `${chatPath()}/messages/${a.edit.id}`, { text });
    else await api('POST', `${chatPath()}/messages`, { text, reply_to: a?.reply.id });
    if (about === a) setAbout(null);
    if (!a?.edit) toEnd();
    return true;
  } catch (err) { showError(err); return false; }
}

$('composer').addEventListener('submit', async (e) => {
  e.preventDefault();
  const text = textField.value.trim(), editing = about?.edit, from = chat;
  if (!text && !editing?.media) return;
  hideCommands();
  if (!editing) { drafts.set(draft(), ''); fill(''); }
  if (await sendText(text) || editing) return;
  drafts.set(`draft:${from}`, text); // sending failed: keep the text for another try
  if (chat === from && !textField.value) fill(text);
});

// ——— commands ———

let offered = [], chosen = -1, asked = 0;

export function hideCommands() {
  asked++;
  offered = [];
  $('commands').hidden = true;
  textField.setAttribute('aria-expanded', 'false');
  textField.removeAttribute('aria-activedescendant');
}

async function offerCommands(prefix) {
  const mine = ++asked;
  if ($('commands').hidden) try { state.info.bots = (await api('GET', '/info')).bots; } catch { /* use the commands that were loaded before */ }
  if (mine !== asked) return; // the text has changed meanwhile
  offered = menuOf(state.current?.id).filter((c) => c.command.startsWith(prefix));
  $('commands').hidden = !offered.length;
  textField.setAttribute('aria-expanded', String(offered.length > 0));
  $('commands').replaceChildren(...offered.map((c, i) => el('li', { id: `command${i}`, role: 'option', onclick: () => take(i, true) }, el('b', {}, `/${c.command}`), el('span', { dir: 'auto' }, c.description))));
  choose(offered.length ? 0 : -1);
  if (!offered.length && !prefix && textField.value !== '/') toast('This bot has no commands yet. TelePlay sets them when it starts.');
}

function choose(i) {
  chosen = i;
  [...$('commands').children].forEach((li, n) => li.setAttribute('aria-selected', String(n === i)));
  if (i < 0) return textField.removeAttribute('aria-activedescendant');
  textField.setAttribute('aria-activedescendant', `command${i}`);
  $('commands').children[i].scrollIntoView({ block: 'nearest' });
}

function take(i, send) {
  const command = `/${offered[i].command}`;
  hideCommands();
  if (send) sendText(command);
  fill(send ? '' : `${command} `);
  drafts.set(draft(), textField.value);
  textField.focus();
}

textField.addEventListener('input', () => {
  grow();
  if (!about?.edit) drafts.set(draft(), textField.value);
  const m = /^\/(\w*)$/.exec(textField.value);
  if (m && !about?.edit) offerCommands(m[1]); else hideCommands();
});

/** keys adds the keyboard shortcuts of the text field. ArrowUp in an empty field calls up. */
export function keys(up) {
  textField.addEventListener('keydown', (e) => {
    if (offered.length && (e.key === 'ArrowDown' || e.key === 'ArrowUp')) {
      e.preventDefault();
      choose((chosen + (e.key === 'ArrowDown' ? 1 : offered.length - 1)) % offered.length);
    } else if (offered.length && e.key === 'Tab' && !e.shiftKey) { e.preventDefault(); take(chosen, false);
    } else if (offered.length && e.key === 'Enter') { e.preventDefault(); take(chosen, true);
    } else if (e.key === 'Escape') { if (!$('commands').hidden) hideCommands(); else setAbout(null);
    } else if (e.key === 'ArrowUp' && !textField.value && !about) { e.preventDefault(); up();
    } else if (e.key === 'Enter' && !e.shiftKey && !e.isComposing) { e.preventDefault(); $('composer').requestSubmit(); }
  });
}

$('menu').addEventListener('click', () => $('commands').hidden ? offerCommands('') : hideCommands());
$('aboutoff').addEventListener('click', () => { setAbout(null); textField.focus(); });
addEventListener('click', (e) => { if (!$('commands').hidden && !e.target.closest('#commands, #menu, #text')) hideCommands(); });
