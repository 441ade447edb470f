package bot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/keep/athome"
)

// This file has the bot's messages and buttons for "Keep at home". They show the progress at the leader's site.

// keepWords has the word of the button that keeps each kind of target. Its argument is the id of the folder,
// or of the file; for a season and a series, the id of one of their episodes.
var keepWords = map[athome.Kind]string{athome.File: "keepfile", athome.Season: "keepseason", athome.Series: "keepseries", athome.Folder: "keepfolder"}

func (b *Bot) keepingPerson(user teleplay.User) athome.Person {
	return athome.Person{User: user.ID, Admin: b.isAdmin(user)}
}

// keepFileButtons returns the rows of buttons for a file of which nothing is kept.
func (b *Bot) keepFileButtons(f teleplay.File) [][]teleplay.Button {
	return keepButtons(f.ID, b.o.Keeper.Targets(f), nil)
}

// addFileKeeps adds to the message about a file the progress of its keeps, and the buttons to keep it or to stop.
func (b *Bot) addFileKeeps(ctx context.Context, user teleplay.User, m teleplay.Outgoing, f teleplay.File) (teleplay.Outgoing, error) {
	return b.addKeeps(ctx, user, m, f.ID, b.o.Keeper.Targets(f))
}

// addKeeps does that for the targets of any file or folder, which has the id item.
func (b *Bot) addKeeps(ctx context.Context, user teleplay.User, m teleplay.Outgoing, item int32, targets []athome.Target) (teleplay.Outgoing, error) {
	if b.lacks.keeper {
		return m, nil
	}
	own, err := b.o.Keeper.List(ctx, athome.Person{User: user.ID})
	own = slices.DeleteFunc(own, func(s athome.Status) bool { return !slices.Contains(targets, s.Target) })
	for _, s := range own {
		m.Text += "\n\nYou keep " + thisTarget(s.Target) + " at home. " + progressText(s.Progress)
	}
	m.Buttons = append(m.Buttons, keepButtons(item, targets, own)...)
	return m, err
}

// keepButtons returns a button for each target: the first one in one row, the season and the series in another.
func keepButtons(item int32, targets []athome.Target, kept []athome.Status) [][]teleplay.Button {
	var all []teleplay.Button
	for _, t := range targets {
		button, stop := teleplay.Button{Text: "Keep at home", Data: keepWords[t.Kind()] + ":" + id(item)}, "Stop keeping"
		if t.Series != "" {
			button.Text, stop = "Keep "+thisTarget(t), stop+" "+thisTarget(t)
		}
		if i := slices.IndexFunc(kept, func(s athome.Status) bool { return s.Target == t }); i >= 0 {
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

func thisTarget(t athome.Target) string {
	if t.Kind() == athome.Season {
		return fmt.Sprintf("season %d", t.Season)
	}
	return "this " + string(t.Kind())
}

// keepName returns the name of a keep for people.
func keepName(k athome.Keep) string {
	switch {
	case k.Name == "":
		return "A private " + string(k.Kind)
	case k.Kind == athome.Season:
		return safeText(k.Name) + ", " + thisTarget(k.Target)
	}
	return safeText(k.Name)
}

func keptFor(reader teleplay.User, k athome.Keep) string {
	if k.User.ID == reader.ID {
		return "you"
	}
	return oneLine(k.User.Name())
}

// progressText returns sentences that say how much is stored, and how long the rest takes or why it does not arrive.
func progressText(p athome.Progress) (text string) {
	switch {
	case p.Size == 0:
		text = "There is nothing to store yet."
	case p.Stored >= p.Size:
		text = "All " + teleplay.FormatSize(p.Size) + " are stored."
	default:
		text = fmt.Sprintf("%s of %s are stored (%d%%).", teleplay.FormatSize(p.Stored), teleplay.FormatSize(p.Size), 100*p.Stored/p.Size)
		if p.Left >= time.Minute {
			text += " About " + roughly(p.Left) + " left."
		} else if p.Left > 0 {
			text += " Less than a minute left."
		}
	}
	if !p.Problem.IsZero() {
		text += " " + oneLine(p.Problem.String())
	}
	return text
}

func (b *Bot) runKeepButton(ctx context.Context, user teleplay.User, word string, n int32) (teleplay.Outgoing, error) {
	if b.lacks.keeper {
		return teleplay.Outgoing{}, unknownButton
	}
	switch word {
	case "kept":
		s, err := b.findKeep(ctx, user, n)
		return keepMessage(user, s), err
	case "unkeep":
		return b.stopKeeping(ctx, user, n)
	}
	targets := []athome.Target{{Folder: n}}
	if word != keepWords[athome.Folder] {
		f, err := b.o.Library.File(ctx, user.ID, n)
		if err != nil {
			return teleplay.Outgoing{}, err
		}
		targets = b.o.Keeper.Targets(f)
	}
	i := slices.IndexFunc(targets, func(t athome.Target) bool { return keepWords[t.Kind()] == word })
	if i < 0 {
		return teleplay.Outgoing{}, teleplay.Fail(teleplay.ErrInvalid, "", "This file is no longer named as an episode. Open it again to keep it.")
	}
	s, err := b.o.Keeper.Add(ctx, b.keepingPerson(user), targets[i])
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Code == "no_room" { // the figures may be too long for the answer to a press
		return teleplay.Outgoing{Text: e.Detail, Buttons: lastRow(itemButton(targets[0]))}, nil
	}
	return keepMessage(user, s), err
}

func (b *Bot) findKeep(ctx context.Context, user teleplay.User, keep int32) (athome.Status, error) {
	all, err := b.o.Keeper.List(ctx, b.keepingPerson(user))
	i := slices.IndexFunc(all, func(s athome.Status) bool { return s.ID == keep })
	if err != nil || i < 0 {
		return athome.Status{}, cmp.Or[error](err, teleplay.Fail(teleplay.ErrNotFound, "", "This is no longer kept at home. Send /kept to see what is."))
	}
	return all[i], nil
}

// keepMessage returns a message with the progress of a keep.
func keepMessage(user teleplay.User, s athome.Status) teleplay.Outgoing {
	text := keepName(s.Keep) + " is kept at home for " + keptFor(user, s.Keep)
	if s.Kind != athome.File {
		text += ": " + countOf(len(s.Files), "file") + ", and those that are added later"
	}
	row := []teleplay.Button{{Text: "Stop keeping", Data: "unkeep:" + id(s.ID)}}
	if s.Stored < s.Size {
		row = append([]teleplay.Button{{Text: "Refresh", Data: "kept:" + id(s.ID)}}, row...)
	}
	return teleplay.Outgoing{Text: text + ".\n" + progressText(s.Progress), Buttons: append([][]teleplay.Button{row}, lastRow(keepItem(s.Keep))...)}
}

func (b *Bot) stopKeeping(ctx context.Context, user teleplay.User, keep int32) (teleplay.Outgoing, error) {
	s, err := b.findKeep(ctx, user, keep)
	if err == nil {
		err = b.o.Keeper.Remove(ctx, b.keepingPerson(user), keep)
	}
	text := keepName(s.Keep) + " is no longer kept at home for " + keptFor(user, s.Keep) + ". It stays in the library."
	return teleplay.Outgoing{Text: text, Buttons: lastRow(keepItem(s.Keep))}, err
}

// keepItem returns what itemButton returns for a keep. A season or a series leads to its first episode.
func keepItem(k athome.Keep) []teleplay.Button {
	if i := slices.IndexFunc(k.Files, func(f teleplay.File) bool { return f.Kind == teleplay.Video }); i >= 0 && k.Target.Series != "" && k.Name != "" {
		return []teleplay.Button{{Text: "First episode", Data: "file:" + id(k.Files[i].ID)}}
	}
	return itemButton(k.Target)
}

// itemButton returns the button that shows the file or the folder of a target, or none.
func itemButton(t athome.Target) []teleplay.Button {
	switch t.Kind() {
	case athome.File:
		return []teleplay.Button{{Text: "Show the file", Data: "file:" + id(t.File)}}
	case athome.Folder:
		return []teleplay.Button{{Text: "Show the folder", Data: "folder:" + id(t.Folder)}}
	}
	return nil
}

// lastRow returns a row with these buttons and the one for the list.
func lastRow(buttons []teleplay.Button) [][]teleplay.Button {
	return [][]teleplay.Button{append(buttons, teleplay.Button{Text: "What is kept", Data: "page:kept:1"})}
}

// showKeeps returns a message with one page of the user's keeps, or of everybody's for an administrator.
func (b *Bot) showKeeps(ctx context.Context, user teleplay.User, page int) (teleplay.Outgoing, error) {
	if b.lacks.keeper {
		return say("This server cannot keep files at home."), nil
	}
	all, err := b.o.Keeper.List(ctx, b.keepingPerson(user))
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	limit, err := b.o.Keeper.Limit(ctx)
	m := say("Kept at home. Tap a name to see its progress or to stop keeping it.")
	if len(all) == 0 {
		m.Text = "You keep nothing at home. What you keep also plays without the internet. Open a file or a folder, and tap Keep at home."
	}
	m.Text += fmt.Sprintf("\n\nEverybody's kept files use %s of %s.", teleplay.FormatSize(limit.Used), teleplay.FormatSize(limit.Bytes))
	from, to, more := pageBounds(len(all), page)
	for _, s := range all[from:to] {
		text := "✅ " + shortName(keepName(s.Keep))
		if s.Stored < s.Size {
			text = fmt.Sprintf("%d%% %s", 100*s.Stored/s.Size, shortName(keepName(s.Keep)))
		}
		if s.User.ID != user.ID {
			text += " (" + shortName(keptFor(user, s.Keep)) + ")"
		}
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: text, Data: "kept:" + id(s.ID)}})
	}
	m.Buttons = append(m.Buttons, pageButtons("page:kept", page, more)...)
	return m, err
}
