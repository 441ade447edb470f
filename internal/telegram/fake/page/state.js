// The state of the page: all users, bots and channels, the current user, and the open
// chat or channel.

import { api } from './parts.js';

export const state = {
  info: { bots: [], users: [], channels: [], dcs: [] },
  user: 0,
  current: null, // {kind: 'bot' | 'channel', id}
  messages: new Map(), // of the open chat, by id
};

export const chatPath = () => `/users/${state.user}/chats/${state.current.id}`;
export const userName = (u) => [u.first_name, u.last_name].filter(Boolean).join(' ');
export const botOf = (id) => state.info.bots.find((b) => b.id === id);
export const channelOf = (id) => state.info.channels.find((c) => c.id === id || c.peer_id === id);

/** nameOf returns the name for an id. A name is returned unchanged. */
export function nameOf(id) {
  if (typeof id === 'string') return id;
  const bot = botOf(id), person = state.info.users.find((u) => u.id === id);
  return bot ? `@${bot.username}` : person ? userName(person) : channelOf(id)?.title ?? String(id);
}

/** everybody maps the names of all users, bots and channels to their ids: a message can be forwarded from any of them. */
export const everybody = () => new Map([...state.info.users.map((u) => u.id), ...state.info.bots.map((b) => b.id), ...state.info.channels.map((c) => c.peer_id)].map((id) => [nameOf(id), id]));

export async function loadInfo() {
  state.info = await api('GET', '/info');
  if (!state.info.users.some((u) => u.id === state.user)) state.user = state.info.users[0]?.id ?? 0;
}

const language = navigator.language.toLowerCase();

/** reportLanguage gives the current user the language of the browser, as a Telegram app does with its own. */
export const reportLanguage = () => api('PATCH', `/users/${state.user}`, { language });

/** menuOf returns the commands of a bot in the language of the browser, or else those for all languages. */
export const menuOf = (id) => botOf(id)?.menus?.[language.split('-')[0]] ?? botOf(id)?.commands ?? [];
