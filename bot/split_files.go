package bot

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// maxExplainedSets is how many split files one message explains.
const maxExplainedSets = 5

// This file tells people what has become of the pieces that they have sent.

// explainPieces adds to a message about files of one owner a paragraph for each set of pieces among them, and
// the buttons that join sets.
func (b *Bot) explainPieces(ctx context.Context, l *texts.Language, m teleplay.Outgoing, files ...teleplay.File) (teleplay.Outgoing, error) {
	return b.explainPiecesWith(ctx, l, m, "join", files)
}

// explainPiecesWith is explainPieces with another beginning of the buttons' callback data.
func (b *Bot) explainPiecesWith(ctx context.Context, l *texts.Language, m teleplay.Outgoing, data string, files []teleplay.File) (teleplay.Outgoing, error) {
	if slices.ContainsFunc(files, func(f teleplay.File) bool { return pieces.IsArchive(f.Name) }) {
		m.Text += "\n\n" + l.T("Pieces of an archive can't be played, and I don't join them. Unpack the archive on your computer and add its files.")
	}
	var seen []pieces.Name
	for _, f := range files {
		name, isPiece := pieces.Parse(f.Name)
		if !isPiece || slices.ContainsFunc(seen, name.SameSet) || !pieces.IsPiece(f.Name) {
			continue
		}
		if seen = append(seen, name); len(seen) > maxExplainedSets {
			m.Text += "\n\n" + l.T("More files are still in pieces. Open a piece in /myfiles to see why.")
			break
		}
		set, err := b.o.Catalog.SegmentSets.Of(ctx, f.User, f.ID)
		if isRefusal(err) || (err == nil && len(set.Files) == 0) { // it was joined, deleted, renamed or given away meanwhile
			continue
		}
		if err != nil {
			return m, err
		}
		whole, count := safeText(set.Whole), len(set.Files)
		advice := setAdvice[set.State]
		if f.Address.Attached {
			advice = cmp.Or(attachedSetAdvice[set.State], advice)
		}
		m.Text += "\n\n" + l.Plural(count, "{name}: I have {count} piece.", "{name}: I have {count} pieces.", texts.Values{"name": whole})
		m.Text += " " + l.Text(advice)
		if set.State.CanJoin() {
			label := l.Plural(count, "Join {count} piece: {name}", "Join {count} pieces: {name}", texts.Values{"name": shortName(whole)})
			join := teleplay.Button{Text: shortLabel(l, label), Data: data + ":" + id(f.ID) + ":" + id(int32(len(set.Files)))}
			m.Buttons = append(m.Buttons, []teleplay.Button{join})
		}
	}
	return m, nil
}

var setAdvice = map[pieces.State]texts.Message{
	pieces.Incomplete: texts.New("The file can't be played yet. Send me the other pieces, in any order."),
	pieces.Unsure:     texts.New("If there are more, send them. If these are all, and all of the same file, tap Join."),
	pieces.Complete:   texts.New("Tap Join to make one file of them."),
	pieces.Doubled: texts.New("I can't join them, because two have the same number. " +
		"Delete the extra pieces, or move each file's pieces into a folder of their own. Then open a piece in /myfiles."),
	pieces.Uneven:   texts.New("I can't join them, because their sizes differ. They may be from different files."),
	pieces.TooLarge: texts.New("I can't join them, because a file can have at most 256 pieces and 128 GB."),
}

// attachedSetAdvice differs because the pieces of one file must be in one channel.
var attachedSetAdvice = map[pieces.State]texts.Message{
	pieces.Incomplete: texts.New("The file can't be played yet. Post the other pieces in the same channel, in any order."),
	pieces.Unsure:     texts.New("If there are more, post them in the same channel. If these are all, and all of the same file, tap Join."),
}

// joinedNames returns a paragraph that names the joined files among files, or "".
func joinedNames(l *texts.Language, files []teleplay.File) string {
	var names []string
	for _, f := range files {
		if f.Joined {
			names = append(names, f.Name)
		}
	}
	if names == nil {
		return ""
	}
	return listNames(l, l.T("Joined from pieces"), names, maxNamedOthers)
}

// isMetadata reports whether the file in u is the metadata file of pieces that the user has, or of pieces that are
// still queued in earlier.
func (b *Bot) isMetadata(ctx context.Context, user viewer, u teleplay.Update, earlier []teleplay.Forward) (bool, error) {
	if u.Media.Size > pieces.MaxMetadata {
		return false, nil
	}
	for _, f := range earlier {
		if name, _ := pieces.Parse(f.Name); name.HasMetadata() && name.Whole == u.Media.FileName {
			return true, nil
		}
	}
	return b.o.Catalog.SegmentSets.IsMetadata(ctx, user.ID, u.Media.FileName, u.Media.Size)
}

// skipMetadata finishes the message u without storing its file, if that is the metadata file of pieces.
func (b *Bot) skipMetadata(ctx context.Context, user viewer, u teleplay.Update) (skipped bool, err error) {
	if skipped, err = b.isMetadata(ctx, user, u, nil); !skipped || err != nil {
		return false, err
	}
	reason := user.T("Skipped: rclone's metadata file isn't needed to join the pieces.")
	return true, b.o.Catalog.Reply(ctx, teleplay.Answer{Chat: u.From.ID, Message: u.Message, Mark: u.Mark,
		Reply: teleplay.Outgoing{Text: reason, ReplyTo: u.Message}, Skipped: &teleplay.SkippedFile{Name: ingest.FileName(u), Reason: reason}})
}

// runPiecesButton is runButton for the buttons "join" and "separate".
func (b *Bot) runPiecesButton(ctx context.Context, user viewer, word string, n []int32) (teleplay.Outgoing, error) {
	if word == "separate" {
		files, err := b.o.Catalog.SegmentSets.Separate(ctx, user.ID, n[0])
		if err != nil {
			return teleplay.Outgoing{}, err
		}
		m := say(user.Plural(len(files), "Separated into {count} piece.", "Separated into {count} pieces."))
		join := teleplay.Button{Text: user.T("Join them again"), Data: "join:" + id(files[0].ID) + ":" + id(int32(len(files)))}
		m.Buttons = append(fileButtons(files[:min(len(files), itemsPerPage)]), []teleplay.Button{join})
		return m, nil
	}
	f, err := b.joinPieces(ctx, user, n[0], n[1])
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	return b.showFile(ctx, user, cmp.Or(f.ID, n[0]))
}

// joinPieces joins the set of a piece. It returns the zero File if the set has changed since the person has seen it. The
// caller then shows the pieces as they are now.
func (b *Bot) joinPieces(ctx context.Context, user viewer, piece, seen int32) (teleplay.File, error) {
	f, err := b.o.Catalog.SegmentSets.Join(ctx, user.ID, piece, int(seen))
	switch {
	case errors.Is(err, teleplay.ErrConflict):
		return teleplay.File{}, nil
	case errors.Is(err, teleplay.ErrNotFound):
		return f, teleplay.Fail(teleplay.ErrNotFound, "", "These pieces are already joined, or deleted. Send /myfiles to see your files.")
	}
	return f, err
}
