// Shared helpers of the chat page: elements, calls of the control API, and formats for
// dates, sizes and durations.

export const $ = (id) => document.getElementById(id);

/** el creates an element. Props that start with on become event listeners; props that the element does not have become attributes. */
export function el(tag, props = {}, ...children) {
  const node = document.createElement(tag);
  for (const [k, v] of Object.entries(props)) {
    if (v === undefined || v === null || v === false) continue;
    if (k.startsWith('on')) node.addEventListener(k.slice(2), v);
    else if (k in node && k !== 'list') node[k] = v;
    else node.setAttribute(k, v);
  }
  node.append(...children.filter((c) => c !== null && c !== undefined && c !== false && c !== ''));
  return node;
}

export function icon(name) {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const use = document.createElementNS('http://www.w3.org/2000/svg', 'use');
  use.setAttribute('href', `#i-${name}`);
  svg.setAttribute('aria-hidden', 'true');
  svg.append(use);
  return svg;
}

/** tool creates a round button with an icon and a label for its tooltip and for screen readers. */
export const tool = (name, label, onclick) => el('button', { type: 'button', className: 'icon', title: label, 'aria-label': label, onclick }, icon(name));

const words = {
  FILE_PARTS_INVALID: 'Telegram does not accept empty files or files above 4 GB.',
  IMAGE_PROCESS_FAILED: 'Telegram cannot read this picture. Send it as a plain file.',
  PHOTO_INVALID_DIMENSIONS: 'Telegram does not accept a photo with these dimensions. Send it as a plain file.',
  PHOTO_SAVE_FILE_INVALID: 'A photo can have at most 10 MB. Send it as a plain file.',
  MESSAGE_TOO_LONG: 'The text is too long. A message can have 4096 characters, a caption 1024.',
  MESSAGE_EMPTY: 'The message is empty. Write some text.',
  MESSAGE_NOT_MODIFIED: 'You have not changed the text.',
  'no such user': 'This user no longer exists. Choose another one.',
  'no such message': 'This message was deleted.',
  'no such button': 'This button no longer exists.',
};
export const noResponse = 'The fake Telegram does not respond.';

/** refusal returns an error with a readable text for an error response of the control API. */
export function refusal(status, body) {
  let said = '';
  try { said = JSON.parse(body).error.message; } catch { /* the response is not from the control API */ }
  return Object.assign(new Error(words[said] ?? (said || `${noResponse} (${status})`)), { status });
}

export async function api(method, path, body, signal) {
  let answer, text;
  try {
    answer = await fetch(`/v1${path}`, { method, signal, body: body === undefined ? undefined : JSON.stringify(body) });
    text = await answer.text();
  } catch (err) {
    throw err.name === 'AbortError' ? err : new Error(noResponse);
  }
  if (!answer.ok) throw refusal(answer.status, text);
  return JSON.parse(text);
}

const time24 = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' });
const calendar = new Intl.DateTimeFormat('en-GB', { weekday: 'long', day: 'numeric', month: 'long' });
export const clock = (date) => time24.format(new Date(date));
export const moment = (date) => `${day(date)}, ${clock(date)}`;

/** day returns Today, Yesterday, or the weekday and date. */
export function day(date) {
  const midnight = (t) => new Date(t).setHours(0, 0, 0, 0), ago = Math.round((midnight(Date.now()) - midnight(date)) / 864e5);
  return ['Today', 'Yesterday'][ago] ?? calendar.format(new Date(date));
}

export const sleep = (ms, signal) => new Promise((done) => { const t = setTimeout(done, ms); signal?.addEventListener('abort', () => { clearTimeout(t); done(); }, { once: true }); });
export const count = (n, what) => `${n} ${what}${n === 1 ? '' : 's'}`;

/** bytes formats a size like the bot does: units are powers of 1024 and are called KB, MB and GB. */
export function bytes(n) {
  if (n < 1024) return count(n, 'byte');
  const unit = ['KB', 'MB', 'GB'];
  let i = 0;
  for (n /= 1024; n >= 1023.5 && i < 2; i++) n /= 1024;
  return `${n < 9.95 ? n.toFixed(1) : Math.round(n)} ${unit[i]}`;
}

export function length(seconds) {
  const s = Math.round(seconds), pad = (n) => String(n).padStart(2, '0');
  return s >= 3600 ? `${Math.floor(s / 3600)}:${pad(Math.floor(s / 60) % 60)}:${pad(s % 60)}` : `${Math.floor(s / 60)}:${pad(s % 60)}`;
}

let toastTimer;
export function toast(text) {
  $('toast').textContent = text;
  $('toast').hidePopover(); // closing and opening it again puts it above an open dialog
  $('toast').showPopover();
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => $('toast').hidePopover(), Math.max(4000, text.length * 70));
}
export const showError = (err) => { if (err.name !== 'AbortError') toast(err.message); };

/** safe returns the URL if it starts with http or https, otherwise undefined. */
export const safe = (url) => /^https?:\/\//i.test(url ?? '') ? url : undefined;
