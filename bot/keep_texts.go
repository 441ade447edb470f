package bot

import (
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// keepLabels returns the texts of the buttons that keep a target and that stop it.
func keepLabels(l *texts.Language, t athome.Target) (start, stop string) {
	switch t.Kind() {
	case athome.Season:
		return l.T("Keep season {number}", texts.Values{"number": t.Season}), l.T("Stop keeping season {number}", texts.Values{"number": t.Season})
	case athome.Series:
		return l.T("Keep this series"), l.T("Stop keeping this series")
	}
	return l.T("Keep at home"), l.T("Stop keeping")
}

func youKeep(l *texts.Language, t athome.Target) string {
	switch t.Kind() {
	case athome.Season:
		return l.T("You keep season {number} at home.", texts.Values{"number": t.Season})
	case athome.Series:
		return l.T("You keep this series at home.")
	case athome.Folder:
		return l.T("You keep this folder at home.")
	}
	return l.T("You keep this file at home.")
}

// privateKeeps has the names of keeps that the reader may not see.
var privateKeeps = map[athome.Kind]texts.Message{
	athome.File:   texts.New("A private file"),
	athome.Season: texts.New("A private season"),
	athome.Series: texts.New("A private series"),
	athome.Folder: texts.New("A private folder"),
	athome.List:   texts.New("A private list"),
}

// keepName returns the name of a keep for people.
func keepName(l *texts.Language, k athome.Keep) string {
	file := slices.IndexFunc(k.Files, func(f teleplay.File) bool { return f.ID == k.Target.File })
	switch {
	case k.Name == "":
		return l.Text(privateKeeps[k.Kind])
	case k.Kind == athome.Season:
		return l.T("{title}, season {number}", texts.Values{"title": safeText(k.Name), "number": k.Target.Season})
	case k.Target.List == lists.WatchLater:
		return l.T("Watch later")
	case k.Target.List == lists.Favorites:
		return l.T("Favourites")
	case l != nil && file >= 0: // Name is the English label
		return wording.FileLabel(l, k.Files[file], func(title string) string { return shortName(safeText(title)) })
	}
	return safeText(k.Name)
}

func keptText(user viewer, k athome.Keep) string {
	name, person := keepName(user.Language, k), userName(user.Language, k.User.Name())
	switch own := k.User.ID == user.ID; {
	case own && k.Kind == athome.File:
		return user.T("{name} is kept at home for you.", texts.Values{"name": name})
	case k.Kind == athome.File:
		return user.T("{name} is kept at home for {person}.", texts.Values{"name": name, "person": person})
	case own:
		return user.Plural(len(k.Files),
			"{name} is kept at home for you: {count} file, and those that are added later.",
			"{name} is kept at home for you: {count} files, and those that are added later.", texts.Values{"name": name})
	}
	return user.Plural(len(k.Files),
		"{name} is kept at home for {person}: {count} file, and those that are added later.",
		"{name} is kept at home for {person}: {count} files, and those that are added later.", texts.Values{"name": name, "person": person})
}

func noLongerKeptText(user viewer, k athome.Keep) string {
	name, person := keepName(user.Language, k), userName(user.Language, k.User.Name())
	if k.User.ID == user.ID {
		return user.T("{name} is no longer kept at home for you. It stays in the library.", texts.Values{"name": name})
	}
	return user.T("{name} is no longer kept at home for {person}. It stays in the library.", texts.Values{"name": name, "person": person})
}

// progressText returns sentences that say how much is stored, and how long the rest takes or why it does not arrive.
func progressText(l *texts.Language, p athome.Progress) (text string) {
	switch {
	case p.Size == 0:
		text = l.T("There is nothing to store yet.")
	case p.Stored >= p.Size:
		text = l.T("All {size} are stored.", texts.Values{"size": texts.Size(p.Size)})
	default:
		text = l.T("{stored} of {size} are stored ({percent}%).",
			texts.Values{"stored": texts.Size(p.Stored), "size": texts.Size(p.Size), "percent": 100 * p.Stored / p.Size})
		if p.Left > 0 {
			text += " " + timeLeft(l, p.Left)
		}
	}
	if !p.Problem.IsZero() {
		text += " " + strings.Join(strings.Fields(l.Text(p.Problem)), " ")
	}
	return text
}

func timeLeft(l *texts.Language, left time.Duration) string {
	switch {
	case left < time.Minute:
		return l.T("Less than a minute left.")
	case left < time.Hour:
		return l.Plural(int(left/time.Minute), "About {count} minute left.", "About {count} minutes left.")
	case left < day:
		return l.Plural(int(left/time.Hour), "About {count} hour left.", "About {count} hours left.")
	}
	return l.Plural(int(left/day), "About {count} day left.", "About {count} days left.")
}
