package bot

import (
	"context"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// askTargetFolder returns a message that asks the user to which folder a file should move. It has a
// button for each folder on one page of the list of folders.
func (b *Bot) askTargetFolder(ctx context.Context, user viewer, file, page int32) (teleplay.Outgoing, error) {
	f, err := b.ownFile(ctx, user, file)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	all, err := b.o.Catalog.Folders(ctx, user.ID, nil)
	question := user.T("Move {name} to which folder?", texts.Values{"name": safeText(f.Name)})
	return folderChoice(user.Language, all, question, int(page), "moveto:"+id(file), "move:"+id(file), "file:"+id(file)), err
}

// folderChoice returns one page of a question for a folder to which the user may add files. The callback data of its buttons
// is choose with a folder, list with a page, and cancel.
func folderChoice(l *texts.Language, all []teleplay.Folder, question string, page int, choose, list, cancel string) teleplay.Outgoing {
	access := map[int32]teleplay.Access{}
	for _, d := range all {
		access[d.ID] = d.Access
	}
	paths := slices.DeleteFunc(folderPaths(l, all), func(p folderPath) bool { return access[p.folder] == teleplay.AccessView })
	m := say(question)
	if slices.ContainsFunc(all, func(d teleplay.Folder) bool { return d.Access == teleplay.AccessAdd }) {
		m.Text += "\n\n" + l.T("In a folder of somebody else, a file will belong to that person. You can then no longer move or delete it.")
	}
	from, to, more := pageBounds(len(paths), page)
	for _, p := range paths[from:to] {
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: p.path, Data: choose + ":" + id(p.folder)}})
	}
	m.Buttons = append(m.Buttons, pageButtons(l, list, page, more)...)
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: l.T("Cancel"), Data: cancel}})
	return m
}

func (b *Bot) moveFile(ctx context.Context, user viewer, file, folder int32) (teleplay.Outgoing, error) {
	if _, err := b.o.Catalog.ChangeFile(ctx, user.ID, file, teleplay.FileChange{Folder: &folder, WithSubtitles: true}); err != nil {
		return teleplay.Outgoing{}, err
	}
	return b.showFile(ctx, user, file)
}

type folderPath struct {
	path   string
	folder int32
}

// folderPaths returns the root folder and all other folders, each with its path as the text of a
// button.
func folderPaths(l *texts.Language, all []teleplay.Folder) []folderPath {
	byID := slicesx.ByKey(all, func(f teleplay.Folder) int32 { return f.ID })
	list := []folderPath{{l.T("Library (no folder)"), 0}}
	for _, f := range all {
		names := []string{folderName(l, f)}
		for up, ok := byID[f.Parent]; ok && len(names) < 100; up, ok = byID[up.Parent] {
			names = append([]string{folderName(l, up)}, names...)
		}
		list = append(list, folderPath{"📁 " + shortName(strings.Join(names, " / ")), f.ID})
	}
	return list
}
