// Shows a file in a message: a picture or player, and its name, size and duration.

import { $, bytes, el, icon, length, toast } from './parts.js';

export const icons = { video: 'play', animation: 'play', video_note: 'play', audio: 'audio', voice: 'audio', photo: 'photo', text: 'text' };
export const label = { video: 'Video', animation: 'Animation', video_note: 'Video note', audio: 'Audio', voice: 'Voice message', photo: 'Photo', sticker: 'Sticker', document: 'File' };
export const facts = (s) => [label[s.kind], bytes(s.size), s.duration > 0 && length(s.duration), s.width > 0 && `${s.width}×${s.height}`, s.source?.seed !== undefined && s.kind !== 'photo' && 'generated'].filter(Boolean).join(' · ');
export const fileLink = (s) => `/v1/documents/${s.document_id}/bytes`;

const withoutThumb = new Set(); // documents that have no thumbnail
/** forgetThumbs is needed after a reset of the fake Telegram, which deletes all files. */
export const forgetThumbs = () => withoutThumb.clear();

/** thumb returns an img element with a file's thumbnail. If the file has none, the element removes itself and calls ongone. */
export function thumb(s, ongone) {
  if (withoutThumb.has(s.document_id)) return null;
  return el('img', { src: `/thumbs/${s.document_id}`, alt: '', loading: 'lazy', decoding: 'async', onerror: (e) => { withoutThumb.add(s.document_id); const img = e.target; img.remove(); ongone?.(); } });
}

// A generated file has no real film or sound, so no player could play it.
const real = (s) => s.source?.seed === undefined;
const moves = (s) => real(s) && (/^(video|animation|video_note)$/.test(s.kind) || s.mime_type.startsWith('video/'));
const sounds = (s) => real(s) && (/^(audio|voice)$/.test(s.kind) || s.mime_type.startsWith('audio/'));

/** media returns the element that shows a file in a chat. */
export function media(s) {
  const name = s.file_name || label[s.kind] || s.kind;
  const row = el('a', { className: 'media', href: fileLink(s), download: s.file_name || 'file', title: `Save ${name}` }, el('i', {}, icon(icons[s.kind] ?? 'file')), el('span', {}, el('b', {}, name), el('small', {}, facts(s))));
  if (s.kind === 'photo') return photo(s);
  if (sounds(s)) return el('div', {}, row, el('audio', { className: 'sound', controls: true, preload: 'none', src: fileLink(s), 'aria-label': name }));
  const frame = moves(s) ? film(s, name) : still(s);
  return el('div', {}, frame, row);
}

function photo(s) {
  const look = () => { $('lookat').src = fileLink(s); $('look').showModal(); };
  const button = el('button', { type: 'button', className: 'view', 'aria-label': 'Photo, show it in full size', onclick: look });
  button.append(el('img', { src: fileLink(s), alt: '', loading: 'lazy', decoding: 'async', width: s.width || undefined, height: s.height || undefined, onerror: () => button.replaceWith(el('p', { className: 'lack' }, 'This picture cannot be shown.')) }));
  return button;
}

function still(s) {
  const frame = el('div', { className: 'view' });
  const picture = thumb(s, () => frame.remove());
  if (!picture) return null;
  frame.append(picture);
  return frame;
}

/** film returns a still picture with a play button, which starts the player. */
function film(s, name) {
  const button = el('button', { type: 'button', className: 'view film', 'aria-label': `Play ${name}`, onclick: () => {
    const player = el('video', { className: 'view', controls: true, autoplay: true, loop: s.kind === 'animation', src: fileLink(s), 'aria-label': name, onerror: () => {
      player.replaceWith(button);
      toast('This browser cannot play the file. Click its name to save it.');
    } });
    button.replaceWith(player);
    player.focus();
  } });
  const picture = thumb(s);
  button.append(...[picture, el('i', {}, icon('play'))].filter(Boolean));
  return button;
}
