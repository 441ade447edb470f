package bot

import (
	"context"
	"fmt"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

const (
	// A summary names at most maxNamedFailures files that were not saved, and maxNamedOthers of each other group. Then it
	// fits into a message.
	maxNamedFailures = 20
	maxNamedOthers   = 5
)

func progressMessage(l *texts.Language, m teleplay.Summary, handled int) teleplay.Outgoing {
	text := l.T("Saving your files: {number} so far. I'll tell you the totals at the end.", texts.Values{"number": handled})
	return teleplay.Outgoing{Text: stillSaving.mark(l, text), ReplyTo: m.First}
}

// totals returns the final text of a summary, or no text if the summary has no files.
func (s *summaries) totals(ctx context.Context, l *texts.Language, m teleplay.Summary) (out teleplay.Outgoing, err error) {
	saved, skipped, err := s.o.Catalog.Summaries.Totals(ctx, m)
	if err != nil || saved+len(skipped) == 0 {
		return out, err
	}
	files, err := s.o.Catalog.Summaries.Files(ctx, m)
	if err != nil {
		return out, err
	}
	out = teleplay.Outgoing{Text: l.Plural(saved, "Saved all {count} file", "Saved all {count} files"), ReplyTo: m.First}
	if len(skipped) > 0 {
		out.Text = l.Plural(saved+len(skipped), "Saved {number} of {count} file", "Saved {number} of {count} files", texts.Values{"number": saved})
	}
	user, note, err := s.botFolderNote(ctx, l, m.Chat, files)
	if err != nil {
		return out, err
	}
	out.Text += note + listSkipped(l, skipped) + joinedNames(l, files)
	if countOwn(user, files) > 0 {
		out.Buttons = [][]teleplay.Button{{{Text: l.T("Move all to a folder"), Data: rangeData("moveall", m)}}}
	}
	if len(skipped) == 0 { // this button replaces the text, and no other message names the skipped files
		out.Buttons = append(out.Buttons, []teleplay.Button{{Text: l.T("My files"), Data: "show_files"}})
	}
	return s.explainPiecesWith(ctx, l, out, rangeData("joinin", m), files)
}

// countOwn returns how many of the files belong to the user.
func countOwn(user viewer, files []teleplay.File) int {
	return slicesx.Count(files, func(f teleplay.File) bool { return f.User == user.ID })
}

// listSkipped names the files that were not stored, grouped by the reason. Failures come first.
func listSkipped(l *texts.Language, skipped []teleplay.SkippedFile) (text string) {
	names := map[string][]string{}
	var failures, others []string
	for _, f := range skipped {
		if names[f.Reason] = append(names[f.Reason], f.Name); len(names[f.Reason]) > 1 {
			continue
		}
		if f.Failed {
			failures = append(failures, f.Reason)
		} else {
			others = append(others, f.Reason)
		}
	}
	for _, reason := range failures {
		text += listNames(l, reason, names[reason], max(1, maxNamedFailures/len(failures)))
	}
	for _, reason := range others {
		text += listNames(l, reason, names[reason], maxNamedOthers)
	}
	return text
}

// listNames returns a paragraph with a heading and the first names.
func listNames(l *texts.Language, heading string, names []string, most int) string {
	text := fmt.Sprintf("\n\n%s (%s)", heading, l.Text(fileCount(len(names))))
	for _, name := range names[:min(len(names), most)] {
		text += "\n• " + l.Isolate(shortName(safeText(name)))
	}
	if len(names) > most {
		text += "\n• " + l.Plural(len(names)-most, "and {count} more", "and {count} more")
	}
	return text
}

// rangeData returns the callback data of a button for all files of a summary.
func rangeData(word string, m teleplay.Summary) string {
	return word + ":" + id(m.First) + ":" + id(m.Last)
}

var errFilesGone = teleplay.Fail(teleplay.ErrNotFound, "", "These files are no longer in your library.")

// runButton is Bot.runButton for the buttons of a summary. They find only files from the user's own chat.
func (s *summaries) runButton(ctx context.Context, user viewer, word string, n []int32) (teleplay.Outgoing, error) {
	m := teleplay.Summary{Chat: user.TelegramID, First: n[0], Last: n[1]}
	files, err := s.o.Catalog.Summaries.Files(ctx, m)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	if len(files) == 0 {
		return teleplay.Outgoing{}, errFilesGone
	}
	switch word {
	case "moveall":
		all, err := s.o.Catalog.Folders(ctx, user.ID, nil)
		question := user.Plural(countOwn(user, files), "Move {count} file to which folder?", "Move {count} files to which folder?")
		return folderChoice(user.Language, all, question, int(n[2]), rangeData("moveallto", m), rangeData("moveall", m), rangeData("totals", m)), err
	case "moveallto":
		return s.moveAll(ctx, user, m, n[2])
	case "joinin":
		return s.join(ctx, user, m, n[2], n[3])
	}
	return s.totals(ctx, user.Language, m)
}

// join joins a set, and keeps the totals and the buttons for other sets in the message.
func (s *summaries) join(ctx context.Context, user viewer, m teleplay.Summary, piece, seen int32) (teleplay.Outgoing, error) {
	f, err := s.joinPieces(ctx, user, piece, seen)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	out, err := s.totals(ctx, user.Language, m)
	if f.ID != 0 {
		out = withHeading(user.T("Joined {name}.", texts.Values{"name": safeText(f.Name)})+"\n", out)
	}
	return out, err
}

// moveAll keeps the totals in the message, because they name the files that were not saved.
func (s *summaries) moveAll(ctx context.Context, user viewer, m teleplay.Summary, folder int32) (teleplay.Outgoing, error) {
	var name string
	if folder != 0 {
		d, err := s.o.Catalog.Folder(ctx, user.ID, folder)
		if err != nil {
			return teleplay.Outgoing{}, err
		}
		name = safeText(d.Name)
	}
	moved, err := s.o.Catalog.Summaries.Move(ctx, m, folder)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	out, err := s.totals(ctx, user.Language, m)
	heading := user.Plural(moved, "Moved {count} file to the top of your library.", "Moved {count} files to the top of your library.")
	if folder != 0 {
		heading = user.Plural(moved, "Moved {count} file to {name}.", "Moved {count} files to {name}.", texts.Values{"name": name})
	}
	return withHeading(heading+"\n", out), err
}
