// Package ingest takes new files into the library. It gives a file its name and its kind, and runs the
// jobs that read it later (queue.go): thumbnails, tags, lengths and tracks.
//
// The packages below it:
//
//   - receiver passes uploads on to Telegram.
//   - fingerprint computes checksums and hashes, and readback the hash of what Telegram has.
//   - sources decides whether the library has an uploaded file already, or an earlier version of it.
//   - reading finds the film or episode that a post names, and words the words that say nothing.
//   - pieces knows the names of split files.
//   - postcheck finds posts that have lost their files.
package ingest

import (
	"cmp"
	"fmt"
	"path"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// fileKind returns the kind of a file that a person has sent. If Telegram shows the file as a video,
// a voice message or a photo, that decides. For any other file, the extension of its name takes
// precedence over the MIME type, which the sender's app has chosen and which is often wrong.
func fileKind(m *teleplay.Media) teleplay.FileKind {
	switch m.Kind {
	case teleplay.MediaVideo, teleplay.MediaAnimation, teleplay.MediaVideoNote:
		return teleplay.Video
	case teleplay.MediaVoice:
		return teleplay.Audio
	case teleplay.MediaPhoto:
		return teleplay.Image
	}
	if pieces.IsPiece(m.FileName) {
		return teleplay.Document
	}
	kind, known := teleplay.KindByName(m.FileName)
	if m.Kind == teleplay.MediaAudio && kind != teleplay.Document {
		return teleplay.Audio
	}
	top, _, _ := strings.Cut(strings.ToLower(m.MIME), "/")
	if byMIME, ok := kindByMIME[top]; ok && (!known || (filetype.IsSoundOrVideo(m.FileName) && byMIME != teleplay.Image)) {
		return byMIME
	}
	if known {
		return kind
	}
	return teleplay.Document
}

var kindByMIME = map[string]teleplay.FileKind{"video": teleplay.Video, "audio": teleplay.Audio, "image": teleplay.Image}

// IsVideoAudioOrImage reports whether a file name ends with the extension of a video, audio or image file.
func IsVideoAudioOrImage(name string) bool {
	kind, ok := teleplay.KindByName(name)
	return ok && kind != teleplay.Document
}

// FileName returns the name that a sent file gets in the library. This is the name that the sender's
// app gave. If that says nothing about a song, the song's tags replace it. A caption also replaces it if it says more
// than the name, or has the episode that Telegram has cut off. A file without any name is named after its kind, the
// date and the id of the message. If the name lacks the file's extension, FileName adds it.
func FileName(u teleplay.Update) string {
	m := u.Media
	sent := OneLine(path.Base(strings.ReplaceAll(m.FileName, `\`, "/")))
	ext := extensionOf(sent)
	if pieces.IsPiece(sent) { // programs join the pieces of a file only if their names have not changed
		return pieceName(sent, u.Text)
	}
	name := OneLine(strings.TrimSuffix(sent, ext))
	// path.Base returns "." for an empty name. Telegram apps call many clips "video.mp4" or "mp4.mp4".
	if strings.Trim(name, "./") == "" || (fileKind(m) == teleplay.Video && (name == "video" || name == "mp4")) {
		name = ""
	}
	ext = cmp.Or(ext, extensionByKind[m.Kind])
	if tags := OneLine(strings.ReplaceAll(songTitle(m), "/", "-")); !words.SaySomething(name) && words.SaySomething(tags) {
		name = tags
	}
	title := captionTitle(u.Text)
	better := saysMore(title, name)
	if !better {
		title, better = withCutEpisode(name, u.Text)
	}
	if better {
		name = title
		if own := extensionOf(title); strings.EqualFold(own, ext) {
			name, ext = strings.TrimSuffix(title, own), own
		} else if IsVideoAudioOrImage(title) {
			name = strings.TrimSuffix(title, own)
		}
	}
	if name == "" {
		// Telegram does not tell the time zone of the sender. So the time is in UTC, and the name says
		// so. The id of the message tells apart files that were sent in the same minute.
		kind := strings.ReplaceAll(string(m.Kind), "_", " ")
		if m.Kind == teleplay.MediaDocument {
			kind = string(fileKind(m))
		}
		name = fmt.Sprintf("%s %s UTC (%d)", kind, u.Date.UTC().Format("2006-01-02 15-04"), u.Message)
	}
	return TruncateName(name+ext, ext)
}

// pieceName returns the name of a piece of a split file. A line of the caption replaces it only if it has the name before
// Telegram cut it, or tells apart pieces of files with the same name.
func pieceName(sent, caption string) string {
	piece, isPiece := pieces.Parse(sent)
	for line := range strings.Lines(caption) {
		line = captionTitle(line)
		wasCut := len(sent) >= minCutName
		if wasCut && IsVideoAudioOrImage(line) {
			line += piece.Suffix
		}
		named, ok := pieces.Parse(line)
		if !isPiece || !ok || named.Number != piece.Number {
			continue
		}
		if saysMore(named.Whole, piece.Whole) || (wasCut && strings.HasPrefix(words.Letters(line), words.Letters(piece.Whole))) {
			return TruncateName(line, named.Suffix)
		}
	}
	return TruncateName(sent, extensionOf(sent))
}

// extensionOf returns the extension of a file name, such as ".mp4". Names such as "S01E02. Pilot" and
// ".gitignore" have none.
func extensionOf(name string) string {
	ext := path.Ext(name)
	isSymbol := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	if len(ext) < 2 || (ext == name && !IsVideoAudioOrImage(name)) || strings.ContainsFunc(ext[1:], isSymbol) {
		return ""
	}
	return ext
}

func songTitle(m *teleplay.Media) string {
	if m.Title == "" || m.Performer == "" {
		return m.Title
	}
	return m.Performer + " - " + m.Title
}

// extensionByKind has the extension that a photo, a video or a sound file gets if its name has
// none.
var extensionByKind = map[teleplay.MediaKind]string{
	teleplay.MediaPhoto: ".jpg", teleplay.MediaVoice: ".ogg", teleplay.MediaVideo: ".mp4",
	teleplay.MediaVideoNote: ".mp4", teleplay.MediaAnimation: ".mp4", teleplay.MediaAudio: ".mp3",
}

// maxNameBytes is the length in bytes of the longest file name that the library stores. Most
// file systems have this limit.
const maxNameBytes = 255

// CleanName turns a text into a name for a file or folder, in the form of OneLine. The name is at
// most maxNameBytes long.
func CleanName(s string) string { return TruncateName(OneLine(s), "") }

// TruncateName shortens a name to maxNameBytes without cutting a character in two. It leaves out a
// part in the middle, because the number of an episode often stands at the end. It keeps the
// extension ext, unless that is very long.
func TruncateName(s, ext string) string {
	if len(s) <= maxNameBytes {
		return s
	}
	if len(ext) > maxNameBytes/2 || !strings.HasSuffix(s, ext) {
		ext = ""
	}
	s = strings.TrimSuffix(s, ext)
	end := len(s) - 60
	for !utf8.RuneStart(s[end]) {
		end++
	}
	n := maxNameBytes - len("…") - len(s[end:]) - len(ext)
	for !utf8.RuneStart(s[n]) {
		n--
	}
	return strings.TrimSpace(s[:n]) + "…" + strings.TrimSpace(s[end:]) + ext
}

// UploadOf describes the file of a message to the bot, with its post in the storage channel. The result has
// no owner and no source.
func UploadOf(u teleplay.Update, stored teleplay.Stored) teleplay.Upload {
	return NamedUpload(FileName(u), u.Media, stored)
}

// UploadAmong is UploadOf for a message whose caption may be that of its album. nearby are the messages around u.
func UploadAmong(u teleplay.Update, stored teleplay.Stored, nearby []teleplay.Update) teleplay.Upload {
	if u.Album != 0 && !HaveOwnCaptions(nearby, u.Album) {
		u.Text = ""
	}
	return UploadOf(u, stored)
}

// NamedUpload is UploadOf for a file that keeps its name, because no Telegram app has invented it.
func NamedUpload(name string, m *teleplay.Media, stored teleplay.Stored) teleplay.Upload {
	f := teleplay.File{
		Message: stored.Message, Size: m.Size, Date: stored.Date, Name: name, MIME: m.MIME, Kind: fileKind(m),
		Duration: m.Duration, Width: m.Width, Height: m.Height, Placeholder: m.Placeholder,
	}
	return teleplay.Upload{File: f, Document: m.Document, DC: m.DC, Thumb: m.Thumb || thumbnail.IsPhoto(f)}
}
