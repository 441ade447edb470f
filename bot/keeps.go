package bot

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// This file has the bot's messages and buttons for "Keep at home". With several houses, it keeps files in the person's own.

// keepWords has the word of the button that keeps each kind of target. Its argument is the id of the folder,
// or of the file; for a season and a series, the id of one of their episodes.
var keepWords = map[athome.Kind]string{athome.File: "keepfile", athome.Season: "keepseason", athome.Series: "keepseries", athome.Folder: "keepfolder"}

func (b *Bot) keepingPerson(ctx context.Context, user viewer) athome.Person {
	return athome.Person{User: user.ID, Admin: b.isAdmin(user), Site: b.o.HouseOf(ctx, user.TelegramID).Site}
}

// keepFileButtons returns the rows of buttons for a file of which nothing is kept.
func (b *Bot) keepFileButtons(l *texts.Language, f teleplay.File) [][]teleplay.Button {
	return keepButtons(l, f.ID, b.o.Keeper.Targets(f), nil)
}

// addFileKeeps adds to the message about a file the progress of its keeps, and the buttons to keep it or to stop.
func (b *Bot) addFileKeeps(ctx context.Context, user viewer, m teleplay.Outgoing, f teleplay.File) (teleplay.Outgoing, error) {
	return b.addKeeps(ctx, user, m, f.ID, b.o.Keeper.Targets(f))
}

// addKeeps does that for the targets of any file or folder, which has the id item.
func (b *Bot) addKeeps(ctx context.Context, user viewer, m teleplay.Outgoing, item int32, targets []athome.Target) (teleplay.Outgoing, error) {
	own, err := b.o.Keeper.List(ctx, athome.Person{User: user.ID, Site: b.o.HouseOf(ctx, user.TelegramID).Site})
	own = slices.DeleteFunc(own, func(s athome.Status) bool { return s.Elsewhere || !slices.Contains(targets, s.Target.Subject()) })
	for _, s := range own {
		m.Text += "\n\n" + youKeep(user.Language, s.Target) + " " + progressText(user.Language, s.Progress)
	}
	m.Buttons = append(m.Buttons, keepButtons(user.Language, item, targets, own)...)
	return m, err
}

// keepButtons returns a button for each target: the first one in one row, the season and the series in another.
func keepButtons(l *texts.Language, item int32, targets []athome.Target, kept []athome.Status) [][]teleplay.Button {
	var all []teleplay.Button
	for _, t := range targets {
		start, stop := keepLabels(l, t)
		button := teleplay.Button{Text: start, Data: keepWords[t.Kind()] + ":" + id(item)}
		if i := slices.IndexFunc(kept, func(s athome.Status) bool { return s.Target.Subject() == t }); i >= 0 {
			button = teleplay.Button{Text: stop, Data: "unkeep:" + id(kept[i].ID)}
		}
		all = append(all, button)
	}
	switch len(all) {
	case 0:
		return nil
	case 1:
		return [][]teleplay.Button{all}
	}
	return [][]teleplay.Button{all[:1], all[1:]}
}

func (b *Bot) runKeepButton(ctx context.Context, user viewer, word string, n int32) (teleplay.Outgoing, error) {
	switch word {
	case "kept":
		s, err := b.findKeep(ctx, user, n)
		return keepMessage(user, s), err
	case "unkeep", "release":
		return b.stopKeeping(ctx, user, n, word == "release")
	}
	targets := []athome.Target{{Folder: n}}
	if word != keepWords[athome.Folder] {
		f, err := b.o.Catalog.File(ctx, user.ID, n)
		if err != nil {
			return teleplay.Outgoing{}, err
		}
		targets = b.o.Keeper.Targets(f)
	}
	i := slices.IndexFunc(targets, func(t athome.Target) bool { return keepWords[t.Kind()] == word })
	if i < 0 {
		return teleplay.Outgoing{}, teleplay.Fail(teleplay.ErrInvalid, "", "This file is no longer named as an episode. Open it again to keep it.")
	}
	s, err := b.keepInOwnHouse(ctx, user, targets[i])
	if teleplay.CodeOf(err) == "no_room" { // the figures may be too long for the answer to a press
		return teleplay.Outgoing{Text: errorText(user.Language, err), Buttons: lastRow(user.Language, itemButton(user.Language, targets[0]))}, nil
	}
	return keepMessage(user, s), err
}

// keepInOwnHouse keeps one version of each episode. It leaves a wider keep as it is, because the button may be older than that keep.
func (b *Bot) keepInOwnHouse(ctx context.Context, user viewer, t athome.Target) (athome.Status, error) {
	p := b.keepingPerson(ctx, user)
	all, err := b.o.Keeper.List(ctx, p)
	if err != nil {
		return athome.Status{}, err
	}
	for _, s := range all {
		if s.User.ID == user.ID && s.Target.Subject() == t && s.Target.IsFor(p.Site) {
			return s, nil
		}
	}
	t.Site, t.OneVersion = p.Site, t.Series != ""
	return b.o.Keeper.Add(ctx, p, t)
}

func (b *Bot) findKeep(ctx context.Context, user viewer, keep int32) (athome.Status, error) {
	all, err := b.o.Keeper.List(ctx, b.keepingPerson(ctx, user))
	i := slices.IndexFunc(all, func(s athome.Status) bool { return s.ID == keep })
	if err != nil || i < 0 {
		return athome.Status{}, cmp.Or[error](err, teleplay.Fail(teleplay.ErrNotFound, "", "This is no longer kept at home. Send /kept to see what is."))
	}
	return all[i], nil
}

// keepMessage returns a message with the progress of a keep.
func keepMessage(user viewer, s athome.Status) teleplay.Outgoing {
	text := keptText(user, s.Keep) + "\n" + progressText(user.Language, s.Progress)
	row := []teleplay.Button{{Text: user.T("Stop keeping"), Data: "unkeep:" + id(s.ID)}}
	if s.Stored < s.Size {
		row = append([]teleplay.Button{{Text: user.T("Refresh"), Data: "kept:" + id(s.ID)}}, row...)
	}
	return teleplay.Outgoing{Text: text, Buttons: append([][]teleplay.Button{row}, lastRow(user.Language, keepItem(user.Language, s.Keep))...)}
}

// stopKeeping ends a keep. If that has last copies, it first warns.
func (b *Bot) stopKeeping(ctx context.Context, user viewer, keep int32, warned bool) (teleplay.Outgoing, error) {
	s, err := b.findKeep(ctx, user, keep)
	if s.LastCopies > 0 && !warned {
		warning := user.T("This has last copies of files that Telegram no longer has. If nobody keeps them, they will be lost.")
		return teleplay.Outgoing{
			Text:    keptText(user, s.Keep) + "\n" + warning,
			Buttons: [][]teleplay.Button{{{Text: user.T("Stop keeping"), Data: "release:" + id(keep)}, {Text: user.T("Cancel"), Data: "kept:" + id(keep)}}},
		}, nil
	}
	if err == nil {
		err = b.o.Keeper.Remove(ctx, b.keepingPerson(ctx, user), keep)
	}
	return teleplay.Outgoing{Text: noLongerKeptText(user, s.Keep), Buttons: lastRow(user.Language, keepItem(user.Language, s.Keep))}, err
}

// keepItem returns what itemButton returns for a keep. A season or a series leads to its first episode.
func keepItem(l *texts.Language, k athome.Keep) []teleplay.Button {
	if i := slices.IndexFunc(k.Files, func(f teleplay.File) bool { return f.Kind == teleplay.Video }); i >= 0 && k.Target.Series != "" && k.Name != "" {
		return []teleplay.Button{{Text: l.T("First episode"), Data: "file:" + id(k.Files[i].ID)}}
	}
	return itemButton(l, k.Target)
}

// itemButton returns the button that shows the file or the folder of a target, or none.
func itemButton(l *texts.Language, t athome.Target) []teleplay.Button {
	switch t.Kind() {
	case athome.File:
		return []teleplay.Button{{Text: l.T("Show the file"), Data: "file:" + id(t.File)}}
	case athome.Folder:
		return []teleplay.Button{{Text: l.T("Show the folder"), Data: "folder:" + id(t.Folder)}}
	}
	return nil
}

// lastRow returns a row with these buttons and the one for the list.
func lastRow(l *texts.Language, buttons []teleplay.Button) [][]teleplay.Button {
	return [][]teleplay.Button{append(buttons, teleplay.Button{Text: l.T("What is kept"), Data: "page:kept:1"})}
}

// showKeeps returns a message with one page of the user's keeps, or of everybody's for an administrator.
func (b *Bot) showKeeps(ctx context.Context, user viewer, page int) (teleplay.Outgoing, error) {
	all, err := b.o.Keeper.List(ctx, b.keepingPerson(ctx, user))
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	limit, err := b.o.Keeper.Limit(ctx)
	m := say(user.T("Kept at home. Tap a name to see its progress or to stop keeping it."))
	if len(all) == 0 {
		m.Text = user.T("You keep nothing at home. What you keep also plays without the internet. Open a file or a folder, and tap Keep at home.")
	}
	m.Text += "\n\n" + user.T("Everybody's kept files use {used} of {size}.", texts.Values{"used": texts.Size(limit.Used), "size": texts.Size(limit.Bytes)})
	from, to, more := pageBounds(len(all), page)
	for _, s := range all[from:to] {
		s.Name = shortName(safeText(s.Name))
		text := "✅ " + shortLabel(user.Language, keepName(user.Language, s.Keep))
		if s.Stored < s.Size {
			text = fmt.Sprintf("%d%% %s", 100*s.Stored/s.Size, shortLabel(user.Language, keepName(user.Language, s.Keep)))
		}
		if s.User.ID != user.ID {
			text += " (" + user.Isolate(shortName(userName(user.Language, s.User.Name()))) + ")"
		}
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: text, Data: "kept:" + id(s.ID)}})
	}
	m.Buttons = append(m.Buttons, pageButtons(user.Language, "page:kept", page, more)...)
	return m, err
}
