// Uploads to a bot: finds out the properties of a file that a Telegram app would send
// with it, and uploads the file. A generated film is not uploaded, because the fake
// Telegram generates its bytes from a seed: {name, size, madeUp: seed}.

import { $, bytes, el, icon, noResponse, refusal } from './parts.js';
import { icons } from './media.js';

const types = { mkv: 'video/x-matroska', mp4: 'video/mp4', m4v: 'video/mp4', webm: 'video/webm', mov: 'video/quicktime', avi: 'video/x-msvideo', ts: 'video/mp2t', mp3: 'audio/mpeg', flac: 'audio/flac', m4a: 'audio/mp4', ogg: 'audio/ogg', opus: 'audio/ogg', srt: 'application/x-subrip' };
export const typeOf = (f) => f.type || types[f.name.split('.').pop().toLowerCase()] || 'application/octet-stream';

export function kindOf(f) {
  const t = typeOf(f);
  if (t === 'image/gif') return 'animation';
  if (/^image\/(jpeg|png|webp)$/.test(t) && f.size <= 10 << 20) return 'photo';
  return t.startsWith('video/') ? 'video' : t.startsWith('audio/') ? 'audio' : 'document';
}

/** unfit returns why Telegram does not accept the file, or '' if it does. */
export const unfit = (f) => f.size === 0 ? 'Telegram does not accept empty files' : f.size > 2 ** 32 ? 'Telegram accepts files up to 4 GB' : '';

/** dropped returns the dropped files, including those in dropped folders. It must be called in the drop event, because the browser clears the data after it. */
export async function dropped(data) {
  const entries = [...data.items].map((i) => i.webkitGetAsEntry?.()).filter(Boolean);
  if (!entries.length) return [...data.files];
  return (await Promise.all(entries.map(inside))).flat();
}

async function inside(entry) {
  if (entry.isFile) return [await new Promise((yes, no) => entry.file(yes, no))];
  const reader = entry.createReader(), all = [];
  for (;;) { // the browser returns a hundred entries at a time
    const some = await new Promise((yes, no) => reader.readEntries(yes, no));
    if (!some.length) return (await Promise.all(all.map(inside))).flat();
    all.push(...some);
  }
}

/** scaledJPEG returns the current picture of a video or image element as a JPEG of at most edge px on each side. */
function scaledJPEG(source, width, height, edge) {
  const k = Math.min(1, edge / Math.max(width, height));
  const canvas = el('canvas', { width: Math.max(1, Math.round(width * k)), height: Math.max(1, Math.round(height * k)) });
  canvas.getContext('2d').drawImage(source, 0, 0, canvas.width, canvas.height);
  return new Promise((done) => canvas.toBlob(done, 'image/jpeg', 0.85));
}

const eventOf = (node, event) => Promise.race([
  new Promise((yes, no) => { node.addEventListener(event, yes, { once: true }); node.addEventListener('error', no, { once: true }); }),
  new Promise((_, no) => setTimeout(no, 4000)),
]);

/** properties returns the width, height and duration of a file and a still picture from a video. */
async function properties(f, kind) {
  const url = URL.createObjectURL(f);
  try {
    if (kind === 'photo') {
      const img = el('img', { src: url });
      await img.decode();
      const { naturalWidth: width, naturalHeight: height } = img;
      return { width, height, body: typeOf(f) === 'image/jpeg' ? f : await scaledJPEG(img, width, height, 2560) };
    }
    if (kind === 'video' || kind === 'audio') {
      const v = el('video', { muted: true, preload: 'auto', src: url });
      await eventOf(v, 'loadedmetadata');
      const found = { duration: Number.isFinite(v.duration) ? v.duration : 0, width: v.videoWidth || undefined, height: v.videoHeight || undefined };
      if (v.videoWidth) try {
        v.currentTime = Math.min(5, v.duration / 10 || 0);
        await eventOf(v, 'seeked');
        found.thumb = await scaledJPEG(v, v.videoWidth, v.videoHeight, 320);
      } catch { /* the video is sent without a still picture */ }
      v.removeAttribute('src');
      return found;
    }
  } catch { /* the browser cannot decode the file: it is sent without these properties */ } finally { URL.revokeObjectURL(url); }
  return {};
}

function uploadBlob(body, progress, signal) {
  return new Promise((done, no) => {
    const name = crypto.randomUUID(), x = new XMLHttpRequest();
    const end = () => no(new DOMException('cancelled', 'AbortError'));
    if (signal.aborted) return end();
    x.open('PUT', `/v1/blobs/${name}`);
    x.upload.onprogress = (e) => progress?.(e.loaded, e.total);
    x.onload = () => x.status === 201 ? done({ blob: name }) : no(refusal(x.status, x.responseText));
    x.onerror = () => no(new Error(noResponse));
    x.onabort = end;
    signal.addEventListener('abort', () => x.abort(), { once: true });
    x.send(body);
  });
}

/** Upload uploads one file to the fake Telegram and shows the progress in a row. */
export class Upload {
  #stop = new AbortController();
  #note = el('small', {}, 'Waiting');
  #bar = el('progress', { max: 1, value: 0 });

  constructor(file, plain) {
    this.file = file;
    this.kind = plain ? 'document' : kindOf(file);
    this.again = el('button', { type: 'button', className: 'soft again', hidden: true }, 'Try again');
    this.row = el('div', { className: 'msg mine with-media uploading' }, el('div', { className: 'bubble' }, el('div', { className: 'media' },
      el('i', {}, icon(icons[this.kind] ?? 'file')), el('span', {}, el('b', {}, file.name), this.#note, this.#bar, this.again),
      el('button', { type: 'button', className: 'icon', title: 'Cancel', 'aria-label': `Cancel ${file.name}`, onclick: () => this.cancel() }, icon('close')))));
    this.#bar.setAttribute('aria-label', `Upload of ${file.name}`);
    $('uploads').append(this.row);
  }

  get cancelled() { return this.#stop.signal.aborted; }
  done() { this.row.remove(); }
  cancel() {
    this.#stop.abort();
    this.row.remove();
  }

  /** media uploads the file and returns the media object for the message. */
  async media() {
    const { file: f, kind } = this, start = performance.now();
    this.row.classList.remove('failed');
    this.again.hidden = true;
    this.#bar.hidden = false;
    this.#note.textContent = 'Reading the file';
    if (f.madeUp !== undefined) return { kind, source: { seed: f.madeUp, size: f.size }, file_name: f.name, mime_type: typeOf(f), duration: 7200, width: 1920, height: 1080, thumb: { seed: f.madeUp } };
    const { body = f, thumb, ...found } = await properties(f, kind);
    const source = await uploadBlob(body, (n, all) => {
      const left = (all - n) / n * (performance.now() - start) / 1000;
      this.#bar.value = n / all;
      this.#note.textContent = n < all ? `${bytes(n)} of ${bytes(all)}${left > 3 ? `, ${left < 90 ? `${Math.round(left)} seconds` : `${Math.round(left / 60)} minutes`} left` : ''}` : 'Sending';
    }, this.#stop.signal);
    return { kind, source, file_name: f.name, mime_type: body === f ? typeOf(f) : body.type, ...found, thumb: thumb && await uploadBlob(thumb, null, this.#stop.signal) };
  }

  fail(err) {
    this.row.classList.add('failed');
    this.#note.textContent = `Not sent. ${err.message}`;
    this.#bar.hidden = true;
    this.again.hidden = false;
  }
}
