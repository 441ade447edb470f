package ingest_test

import (
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

// In each row, a file with the first name and the caption gets the last name.
func TestNameFromCaption(t *testing.T) {
	const long = "Война и мир, экранизация романа Льва Толстого, четвёртая часть"
	const cut = "The_Lord_of_the_Rings_The_Rings_of_Power_2022_Extended_"
	for _, c := range [][3]string{
		// Adverts and other lines that say nothing about the file.
		{"Dark.S01E01.720p.mkv", "🎬 Join @MoviesBay for more!", "Dark.S01E01.720p.mkv"},
		{"Dark.S01E01.720p.mkv", "https://t.me/moviesbay/123", "Dark.S01E01.720p.mkv"},
		{"Dark.S01E01.720p.mkv", "➖➖➖➖➖", "Dark.S01E01.720p.mkv"},
		{"Dark.S01E01.720p.mkv", "Присоединяйтесь к нам", "Dark.S01E01.720p.mkv"},
		{"IMG_1234.MOV", "#new #1080p", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "Uploaded by @somebody", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "⬇️ Download here: t.me/x", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "720p", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "1080p WEB-DL x265 Hindi", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "Full HD, 2h 10m, 700 MB", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "Best quality", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "Size: 1.2 GB", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "📦 Size : 1.2 GB", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "Audio: Hindi, English", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "Join our channel", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "Subscribe to our backup channel for daily updates", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "t.me/moviesbay", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "Watch online: moviesbay.com/dark", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "〰️〰️〰️", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "▶️", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "Full movie here 👉 @MoviesBay", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "Подписывайтесь на наш канал", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "👇", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "...", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "\u200b", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "\u3164 \u2800", "IMG_1234.MOV"},
		{"IMG_1234.MOV", "  \n ", "IMG_1234.MOV"},

		// Captions that say less than the name, or something else.
		{"Heat (1995).mkv", "Guter Film!", "Heat (1995).mkv"},
		{"Heat (1995).mkv", "Heat", "Heat (1995).mkv"},
		{"Dark.S01E01.mkv", "Dark, season 1 complete", "Dark.S01E01.mkv"},
		{"1984.mkv", "Guter Film!", "1984.mkv"},
		{"Signal.mkv", "Guter Film!", "Signal.mkv"},
		{"Dark.S01E01.mkv", "Dark S01E01 Hindi Dubbed, download now", "Dark.S01E01.mkv"},
		{"02 Zwei.mp3", "Band - Album (2020)", "02 Zwei.mp3"},
		{"Dune.mkv.001", "Dune (2021)", "Dune.mkv.001"},

		// Names that Telegram has cut, with shorter captions.
		{cut + "Editio.mkv", "Rings of Power S01E03", "Rings of Power S01E03.mkv"},
		{cut + "Editio.mkv", "🎬 Rings of Power 1x03.mkv\nJoin our channel", "Rings of Power 1x03.mkv"},
		{cut + "S01E0.mkv", "Rings of Power S01E03", "Rings of Power S01E03.mkv"},
		{cut + "S01E1.mkv", "S01E12", strings.TrimSuffix(cut, "_") + " S01E12.mkv"},
		{cut + "Editio.mkv", "Rings of Power\nSeason 1 Episode 3", cut + "Editio Season 1 Episode 3.mkv"},
		{cut + "S01E03.mkv", "Rings of Power S01E03", cut + "S01E03.mkv"},
		{cut + "S01E03.mkv", "Tomorrow: Rings of Power S01E04", cut + "S01E03.mkv"},
		{"Dark_S01E01_" + cut[10:] + "Edi.mkv", "Dark S01E02", "Dark_S01E01_" + cut[10:] + "Edi.mkv"},
		{cut + "Editio.mkv", "My top 10", cut + "Editio.mkv"},
		{"The Rings of Power.mkv", "Rings S01E03", "The Rings of Power.mkv"},

		// Captions that say more than the name.
		{"S01E02.mkv", "Dark S01E02 – Lies", "Dark S01E02 – Lies.mkv"},
		{"heat.mkv", "Heat (1995) @MoviesBay", "Heat (1995).mkv"},
		{"IMG_1234.MOV", "Oma tanzt 💃", "Oma tanzt.MOV"},
		{"IMG_E1234.MOV", "Oma tanzt", "Oma tanzt.MOV"},
		{"VID-20240712-WA0003.mp4", "Am Strand\nmit allen", "Am Strand.mp4"},
		{"WhatsApp Video 2024-07-12 at 18.30.00.mp4", "AC/DC live", "AC-DC live.mp4"},
		{"Screen Recording 2024-07-12 at 18.30.00.mov", "How to print", "How to print.mov"},
		{"3F2504E0-4F89-41D3-9A0C-0305E82C3301.MOV", "Am Strand", "Am Strand.MOV"},
		{"5_6082437285784649846.mp4", "Episode 2", "Episode 2.mp4"},
		{"MAH00001.MP4", "S01E09", "S01E09.MP4"},
		{"IMG_1234.MOV", "Us", "Us.MOV"},
		{"IMG_1234.MOV", "Our new group trip", "Our new group trip.MOV"},
		{"IMG_1234.MOV", "Title: Sub-Zero", "Sub-Zero.MOV"},
		{"IMG_1234.MOV", "Awww. So sweet!", "Awww. So sweet!.MOV"},
		{"IMG_1234.MOV", "Follow the river", "Follow the river.MOV"},
		{"film.mp4", "Dark – first episode", "Dark – first episode.mp4"},
		{"video.mp4", "1984", "1984.mp4"},
		{"video.mp4", "Night.MKV", "Night.mp4"},
		{"film.mp4", "night.MP4", "night.MP4"},
		{"video.mp4", "#new\n🎬 Jawan (2023) 🎬\nJoin our channel", "Jawan (2023).mp4"},
		{"video.mp4", "(500) Days of Summer", "(500) Days of Summer.mp4"},
		{"\u200b.mp4", "第１話", "第１話.mp4"},
		{"video.mp4", strings.Repeat(long+" ", 3) + "Episode 12", long + " Война и мир, экранизация романа Льва Тол…Толстого, четвёртая часть Episode 12.mp4"},
	} {
		m := &teleplay.Media{Kind: teleplay.MediaDocument, FileName: c[0]}
		if got := ingest.FileName(teleplay.Update{Text: c[1], Media: m}); got != c[2] {
			t.Errorf("a file with the name %q and the caption %q is stored as %q, want %q", c[0], c[1], got, c[2])
		}
	}
}

// Files without a name of their own and without a caption get names and labels that differ, even if they arrive in the
// same second. The names do not depend on the time zone of the server.
func TestNamesOfFilesWithoutName(t *testing.T) {
	start := time.Date(2026, 3, 1, 20, 41, 0, 0, time.UTC)
	seen := map[string]bool{}
	at := start.In(time.FixedZone("", 9*3600))
	for i, kind := range []teleplay.MediaKind{
		teleplay.MediaVideo, teleplay.MediaVideo, teleplay.MediaVideoNote, teleplay.MediaVideoNote, teleplay.MediaPhoto, teleplay.MediaPhoto,
		teleplay.MediaVoice, teleplay.MediaVoice, teleplay.MediaAnimation, teleplay.MediaAudio,
	} {
		m := &teleplay.Media{Kind: kind}
		if i%2 == 1 && ingest.FileKind(m) == teleplay.Video {
			m.FileName = "video.mp4" // as Telegram's app for iPhones calls every clip
		}
		name := ingest.FileName(teleplay.Update{Message: int32(480 + i), Date: at, Media: m})
		label := teleplay.File{Name: name, Kind: ingest.FileKind(m)}.Label()
		if seen[name] || seen[label] || !strings.Contains(label, "2026-03-01 20-41 UTC") {
			t.Errorf("a %s without a name gets the name %q and the label %q; want another one than other files, with the time in UTC", kind, name, label)
		}
		seen[name], seen[label] = true, true
	}
	song := &teleplay.Media{Kind: teleplay.MediaAudio, FileName: "001255.mp3", Title: "Steps", Performer: "The Oscillators"}
	if got := ingest.FileName(teleplay.Update{Media: song}); got != "The Oscillators - Steps.mp3" {
		t.Errorf("a song whose name is only a number gets the name %q, want the artist and the title", got)
	}
}

func TestEachClipIsAVideoWithoutMIMEType(t *testing.T) {
	for _, clip := range clips.All() {
		if got := ingest.FileKind(&teleplay.Media{Kind: teleplay.MediaDocument, FileName: clip.File}); got != teleplay.Video {
			t.Errorf("the file %s gets the kind %s", clip.File, got)
		}
	}
}

// The extension of a file decides its kind if the MIME type is wrong or too general.
func TestKindByExtension(t *testing.T) {
	for _, c := range []struct {
		names, mime string
		want        teleplay.FileKind
	}{
		{"Match.ts", "text/vnd.trolltech.linguist", teleplay.Video},
		{"Match.ts Film.mkv Film.m2ts", "application/zip", teleplay.Video},
		{"Holiday.mts", "model/vnd.mts", teleplay.Video},
		{"a.flv a.vob a.divx a.f4v a.mk3d a.asf a.rmvb a.MPG a.3gp a.ogv a.mp4", "application/octet-stream", teleplay.Video},
		{"Film.rm", "audio/x-pn-realaudio", teleplay.Video}, // Linux gives each .rm file this type
		{"Novel.m4b", "application/zip", teleplay.Audio},
		{"Song.ogg", "application/ogg", teleplay.Audio},
		{"a.wma a.mka a.m4b a.aiff a.ape a.opus a.flac", "application/octet-stream", teleplay.Audio},
		{"a.wma a.mka", "video/x-ms-asf", teleplay.Audio},
		{"a.heic a.bmp a.tiff a.jfif", "application/octet-stream", teleplay.Image},
		{"playlist.m3u8 playlist.m3u", "audio/x-mpegurl", teleplay.Document},
		{"talk.mp4 talk.3gp talk.webm talk", "audio/mp4", teleplay.Audio},
		{"film.ogg film film.unknown", "video/ogg", teleplay.Video},
		{"notes.txt notes x.zzz", "text/plain", teleplay.Document},
		{"Film.mkv.001 Film.7z.002 Film.r00 Film.z01 Film.mkv.part1 Film.part2.rar Film.mp4.aa", "video/x-matroska", teleplay.Document},
		{"Film.part1.mkv The.Wire.S01E01.mkv", "video/x-matroska", teleplay.Video},
	} {
		for _, name := range strings.Fields(c.names) {
			if got := ingest.FileKind(&teleplay.Media{Kind: teleplay.MediaDocument, FileName: name, MIME: c.mime}); got != c.want {
				t.Errorf("a file %s with the MIME type %s gets the kind %s, want %s", name, c.mime, got, c.want)
			}
		}
	}
	list := &teleplay.Media{Kind: teleplay.MediaAudio, FileName: "playlist.m3u8", MIME: "audio/x-mpegurl"}
	if got := ingest.FileKind(list); got != teleplay.Document {
		t.Errorf("a playlist that was sent as music gets the kind %s, want document", got)
	}
}
