package bot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

const (
	// maxCardLine limits each of a card's two lines, in UTF-16 code units. Telegram allows 1,024 below a photo.
	maxCardLine   = 300
	maxCardGenres = 3
)

var (
	workIcon = map[teleplay.WorkKind]string{teleplay.WorkFilm: "🎬", teleplay.WorkSeries: "📺", teleplay.WorkAlbum: "💿"}
	workPage = map[teleplay.WorkKind]string{teleplay.WorkFilm: "/films/", teleplay.WorkSeries: "/series/work/", teleplay.WorkAlbum: "/music/work/"}

	errWorkGone = teleplay.Fail(teleplay.ErrNotFound, "", "It is no longer in your library under this title. Search for it again.")
)

// runWorkButton handles the buttons of works. Those that begin with "send" answer with a new message, because
// an edited message would keep its poster and the limit for a caption.
func (b *Bot) runWorkButton(ctx context.Context, user viewer, word string, n []int32) (m teleplay.Outgoing, err error) {
	switch word {
	case "episodes":
		return b.workCard(ctx, user, n[0], int(n[1]))
	case "workfiles":
		return b.workFiles(ctx, user, n[0], int(n[1]))
	case "sendwork":
		m, err = b.workCard(ctx, user, n[0], 0)
	case "sendfiles":
		m, err = b.workFiles(ctx, user, n[0], 1)
	case "sendfile":
		m, err = b.showFile(ctx, user, n[0])
	}
	if err == nil {
		err = b.o.Catalog.AddNotice(ctx, user.TelegramID, m)
	}
	return teleplay.Outgoing{}, err
}

func (b *Bot) outline(ctx context.Context, user, work int32) (works.Outline, error) {
	found, err := b.o.Catalog.WorkLists.Outlines(ctx, user, []int32{work})
	if len(found) == 0 {
		err = cmp.Or[error](err, errWorkGone)
	}
	return found[work], err
}

// workCard returns the message about a film, a series or an album. page selects the episodes; 0 = those around the next one.
func (b *Bot) workCard(ctx context.Context, user viewer, work int32, page int) (teleplay.Outgoing, error) {
	w, err := b.outline(ctx, user.ID, work)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	name := truncateText(workName(user.Language, w.Work), maxCardLine)
	m := formatted(user.Isolate(asBold(name)) + "\n" + truncateText(workFacts(user.Language, w.Work), maxCardLine))
	m.PosterOf = work
	m = b.withLink(user.Language, m, "▶ "+playLabel(user.Language, w.Play), "/watch/"+id(w.Play.ID))
	if w.Kind == teleplay.WorkSeries {
		rows, err := b.episodeButtons(ctx, user, w, page)
		if err != nil {
			return m, err
		}
		m.Buttons = append(m.Buttons, rows...)
	}
	var last []teleplay.Button
	if b.buttonLinks {
		last = append(last, teleplay.Button{Text: user.T("Details"), URL: b.o.WebBase + workPage[w.Kind] + id(work)})
	}
	m.Buttons = append(m.Buttons, append(last, teleplay.Button{Text: user.T("Files"), Data: "sendfiles:" + id(work)}))
	return m, nil
}

func workName(l *texts.Language, w works.Work) string {
	name := cmp.Or(oneLine(w.Title), l.T("Untitled"))
	if w.Year != 0 {
		name += fmt.Sprintf(" (%d)", w.Year)
	}
	return name
}

// workFacts returns a line such as "Film · 1:57:00 · Horror · Watched".
func workFacts(l *texts.Language, w works.Work) string {
	artist := l.Isolate(oneLine(w.Artist))
	if w.Artist == teleplay.VariousArtists {
		artist = l.T("Various artists")
	}
	var facts []string
	switch {
	case w.Kind == teleplay.WorkFilm:
		facts = []string{l.T("Film")}
	case w.Kind == teleplay.WorkSeries:
		facts = []string{l.Plural(w.Seasons, "{count} season", "{count} seasons"), l.Plural(w.Episodes, "{count} episode", "{count} episodes")}
	case w.Play.Work != nil && w.Play.Work.Book:
		facts = []string{artist, l.T("Audiobook")}
	default:
		facts = []string{artist, l.Plural(w.Songs, "{count} song", "{count} songs")}
	}
	if w.Duration > 0 && w.Kind != teleplay.WorkSeries {
		facts = append(facts, formatDuration(w.Duration))
	}
	facts = append(facts, l.Isolate(oneLine(strings.Join(w.Genres[:min(len(w.Genres), maxCardGenres)], ", "))))
	if w.Watched && w.Kind != teleplay.WorkAlbum {
		facts = append(facts, l.T("Watched"))
	}
	return joinFacts(facts...)
}

func joinFacts(facts ...string) string {
	return strings.Join(slices.DeleteFunc(facts, func(s string) bool { return s == "" }), " · ")
}

func playLabel(l *texts.Language, f teleplay.File) string {
	episode, begun := episodeNumber(l, f.Work), f.Progress != nil && f.Progress.Start > 0
	switch {
	case episode == "" && begun:
		return l.T("Resume")
	case episode == "" && f.Kind == teleplay.Video:
		return l.TIn("a film", "Play")
	case episode == "":
		return l.TIn("verb", "Play")
	case begun:
		return l.T("Resume {episode}", texts.Values{"episode": episode})
	}
	// Translators: The value is a short number, such as "S2 E3".
	return l.T("Play {episode}", texts.Values{"episode": episode})
}

// workFiles returns one page of all files of a work, with its extras and subtitles, and a button for their folder.
func (b *Bot) workFiles(ctx context.Context, user viewer, work int32, page int) (teleplay.Outgoing, error) {
	w, err := b.o.Catalog.WorkLists.View(ctx, user.ID, work)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := say(user.Plural(len(w.Files), "{title} has {count} file:", "{title} has {count} files:", texts.Values{"title": workName(user.Language, w.Work)}))
	from, to, more := pageBounds(len(w.Files), page)
	files := slicesx.Map(w.Files[from:to], func(f works.ViewFile) teleplay.File { return f.File })
	m.Buttons = append(fileButtons(files), pageButtons(user.Language, "workfiles:"+id(work), page, more)...)
	if w.Play.Folder != 0 {
		// Translators: The folder in which a file is.
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: "📁 " + user.T("Folder"), Data: "folder:" + id(w.Play.Folder)}})
	}
	return m, nil
}

// poster returns the poster of a work, or else the thumbnail of one of its files, or nil.
func (b *Bot) poster(ctx context.Context, chat int64, work int32) ([]byte, error) {
	if work == 0 {
		return nil, nil
	}
	user, err := b.o.Catalog.UserByTelegram(ctx, chat)
	var w works.Outline
	if err == nil {
		w, err = b.outline(ctx, user.ID, work)
	}
	var picture teleplay.Thumb
	if w.Poster != "" {
		picture, err = b.o.Catalog.WorkDetails.Picture(ctx, user.ID, work, details.Poster)
	} else if w.Cover != 0 {
		picture, err = b.o.Catalog.Thumb(ctx, user.ID, w.Cover)
	}
	if errors.Is(err, teleplay.ErrNotFound) {
		return nil, nil
	}
	return picture.Bytes, err
}
