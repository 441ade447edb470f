package bot

import (
	"context"
	"fmt"

	"github.com/teleplay/teleplay"
)

const (
	// progressStart begins the text of a summary that has no totals yet. Unanswered reads it in old messages.
	progressStart = "Saving your files"
	totalsBelow   = "Done. The totals are below your last file."
	// A summary names at most maxNamedFailures files that were not saved, and maxNamedOthers of each other group. Then it
	// fits into a message.
	maxNamedFailures = 20
	maxNamedOthers   = 5
)

func progressMessage(m teleplay.Summary, handled int) teleplay.Outgoing {
	return teleplay.Outgoing{Text: fmt.Sprintf("%s: %d so far. I'll tell you the totals at the end.", progressStart, handled), ReplyTo: m.First}
}

// totals returns the final text of a summary, or no text if the summary has no files.
func (s *summaries) totals(ctx context.Context, m teleplay.Summary) (out teleplay.Outgoing, err error) {
	saved, skipped, err := s.o.Summaries.Totals(ctx, m)
	if err != nil || saved+len(skipped) == 0 {
		return out, err
	}
	files, err := s.o.Summaries.Files(ctx, m)
	if err != nil {
		return out, err
	}
	out = teleplay.Outgoing{Text: "Saved all " + countOf(saved, "file"), ReplyTo: m.First}
	if len(skipped) > 0 {
		out.Text = fmt.Sprintf("Saved %d of %s", saved, countOf(saved+len(skipped), "file"))
	}
	user, note, err := s.botFolderNote(ctx, m.Chat, files)
	if err != nil {
		return out, err
	}
	out.Text += note + listSkipped(skipped) + joinedNames(files)
	if countOwn(user, files) > 0 {
		out.Buttons = [][]teleplay.Button{{{Text: "Move all to a folder", Data: rangeData("moveall", m)}}}
	}
	if len(skipped) == 0 { // this button replaces the text, and no other message names the skipped files
		out.Buttons = append(out.Buttons, []teleplay.Button{{Text: "My files", Data: "show_files"}})
	}
	return s.explainPiecesWith(ctx, out, rangeData("joinin", m), files)
}

// countOwn returns how many of the files belong to the user.
func countOwn(user teleplay.User, files []teleplay.File) (n int) {
	for _, f := range files {
		if f.User == user.ID {
			n++
		}
	}
	return n
}

// listSkipped names the files that were not stored, grouped by the reason. Failures come first.
func listSkipped(skipped []teleplay.SkippedFile) (text string) {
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
		text += listNames(reason, names[reason], max(1, maxNamedFailures/len(failures)))
	}
	for _, reason := range others {
		text += listNames(reason, names[reason], maxNamedOthers)
	}
	return text
}

// listNames returns a paragraph with a heading and the first names.
func listNames(heading string, names []string, most int) string {
	text := fmt.Sprintf("\n\n%s (%s)", heading, countOf(len(names), "file"))
	for _, name := range names[:min(len(names), most)] {
		text += "\n• " + shortName(safeText(name))
	}
	if len(names) > most {
		text += fmt.Sprintf("\n• and %d more", len(names)-most)
	}
	return text
}

// rangeData returns the callback data of a button for all files of a summary.
func rangeData(word string, m teleplay.Summary) string {
	return word + ":" + id(m.First) + ":" + id(m.Last)
}

var errFilesGone = teleplay.Fail(teleplay.ErrNotFound, "", "These files are no longer in your library.")

// runButton is Bot.runButton for the buttons of a summary. They find only files from the user's own chat.
func (s *summaries) runButton(ctx context.Context, user teleplay.User, word string, n []int32) (teleplay.Outgoing, error) {
	m := teleplay.Summary{Chat: user.TelegramID, First: n[0], Last: n[1]}
	files, err := s.o.Summaries.Files(ctx, m)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	if len(files) == 0 {
		return teleplay.Outgoing{}, errFilesGone
	}
	switch word {
	case "moveall":
		all, err := s.o.Library.Folders(ctx, user.ID, nil)
		question := "Move " + countOf(countOwn(user, files), "file") + " to which folder?"
		return folderChoice(all, question, int(n[2]), rangeData("moveallto", m), rangeData("moveall", m), rangeData("totals", m)), err
	case "moveallto":
		return s.moveAll(ctx, user, m, n[2])
	case "joinin":
		return s.join(ctx, user, m, n[2], n[3])
	}
	return s.totals(ctx, m)
}

// join joins a set, and keeps the totals and the buttons for other sets in the message.
func (s *summaries) join(ctx context.Context, user teleplay.User, m teleplay.Summary, piece, seen int32) (teleplay.Outgoing, error) {
	f, err := s.joinPieces(ctx, user, piece, seen)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	out, err := s.totals(ctx, m)
	if f.ID != 0 {
		out = withHeading("Joined "+safeText(f.Name)+".\n", out)
	}
	return out, err
}

// moveAll keeps the totals in the message, because they name the files that were not saved.
func (s *summaries) moveAll(ctx context.Context, user teleplay.User, m teleplay.Summary, folder int32) (teleplay.Outgoing, error) {
	name := "the top of your library"
	if folder != 0 {
		d, err := s.o.Library.Folder(ctx, user.ID, folder)
		if err != nil {
			return teleplay.Outgoing{}, err
		}
		name = safeText(d.Name)
	}
	moved, err := s.o.Summaries.Move(ctx, m, folder)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	out, err := s.totals(ctx, m)
	return withHeading("Moved "+countOf(moved, "file")+" to "+name+".\n", out), err
}
