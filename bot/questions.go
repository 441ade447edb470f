package bot

import (
	"context"
	"errors"
	"path"
	"regexp"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/texts"
)

// These are the kinds of questions that the bot asks and that a person answers with a text. The
// catalog stores the kind of an open question, so these constants must not change.
const (
	fileNameQuestion   = "file name"
	folderNameQuestion = "folder name"
	newFolderQuestion  = "new folder"
)

// questionLifetime is how long the bot waits for a person's answer to its question.
const questionLifetime = 5 * time.Minute

// askForName returns a message that asks the user for the name of a file or folder. The user's next
// text answers the question. The parameter back is the callback data of the message's Cancel
// button.
func (b *Bot) askForName(ctx context.Context, user viewer, kind string, target int32, text, back string) (teleplay.Outgoing, error) {
	q := teleplay.Question{Kind: kind, Target: target, Expires: b.o.Now().Add(questionLifetime)}
	return teleplay.Outgoing{Text: text, Buttons: [][]teleplay.Button{{{Text: user.T("Cancel"), Data: back}}}}, b.o.Library.Ask(ctx, user.TelegramID, q)
}

func (b *Bot) askFileName(ctx context.Context, user viewer, file int32) (teleplay.Outgoing, error) {
	f, err := b.ownFile(ctx, user, file)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	text := user.T("Send me the new name for {name}.", texts.Values{"name": safeText(f.Name)})
	return b.askForName(ctx, user, fileNameQuestion, file, text, "file:"+id(file))
}

func (b *Bot) askFolderName(ctx context.Context, user viewer, folder int32) (teleplay.Outgoing, error) {
	f, err := b.o.Library.Folder(ctx, user.ID, folder)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	if f.Access != teleplay.AccessOwner {
		return teleplay.Outgoing{}, teleplay.ErrOwnerOnly
	}
	text := user.T("Send me the new name for the folder {name}.", texts.Values{"name": safeText(f.Name)})
	return b.askForName(ctx, user, folderNameQuestion, folder, text, "folder:"+id(folder))
}

func (b *Bot) askNewFolder(ctx context.Context, user viewer, parent int32) (teleplay.Outgoing, error) {
	text, back := user.T("Send me a name for the new folder."), "back_folders"
	if parent != 0 {
		f, err := b.o.Library.Folder(ctx, user.ID, parent)
		if err != nil {
			return teleplay.Outgoing{}, err
		}
		if f.Access == teleplay.AccessView {
			return teleplay.Outgoing{}, teleplay.ErrViewOnly
		}
		text, back = user.T("Send me a name for the new folder in {name}.", texts.Values{"name": safeText(f.Name)}), "folder:"+id(parent)
	}
	return b.askForName(ctx, user, newFolderQuestion, parent, text, back)
}

// answerQuestion uses the user's text as the answer to the bot's question q, which asks for a name.
// If the name is not allowed, the question stays open so that the user can send another name.
func (b *Bot) answerQuestion(
	ctx context.Context, user viewer, q teleplay.Question, text string,
) (m teleplay.Outgoing, question teleplay.Question, err error) {
	name, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	name = ingest.CleanName(name)
	switch q.Kind {
	case fileNameQuestion:
		m, err = b.renameFile(ctx, user, q.Target, name)
	case folderNameQuestion:
		_, err = b.o.Library.ChangeFolder(ctx, user.ID, q.Target, teleplay.FolderChange{Name: &name})
		if err == nil {
			m, err = b.showFolder(ctx, user, q.Target, 1)
		}
	case newFolderQuestion:
		m, err = b.createFolder(ctx, user, name, q.Target)
	}
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && !errors.Is(err, teleplay.ErrUnavailable) {
		if errors.Is(err, teleplay.ErrNotFound) || errors.Is(err, teleplay.ErrDenied) {
			return say(errorText(user.Language, err)), question, nil
		}
		q.Expires = b.o.Now().Add(questionLifetime)
		return say(errorText(user.Language, err) + " " + user.T("Send me another name, or /cancel.")), q, nil
	}
	return m, question, err
}

// renameFile renames a file. It adds the old extension to the new name if the new name has none.
// Players need an extension to recognize the format, so the name of a video, audio or image file
// must end with the extension of such a file.
func (b *Bot) renameFile(ctx context.Context, user viewer, file int32, name string) (teleplay.Outgoing, error) {
	f, err := b.o.Library.File(ctx, user.ID, file)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	ext := path.Ext(f.Name)
	keepsType := ingest.IsVideoAudioOrImage(f.Name) || !documentExtension.MatchString(name)
	if name != "" && !ingest.IsVideoAudioOrImage(name) && !strings.EqualFold(path.Ext(name), ext) && keepsType {
		name = ingest.TruncateName(name+ext, ext)
	}
	if _, err = b.o.Library.ChangeFile(ctx, user.ID, file, teleplay.FileChange{Name: &name, WithSubtitles: true}); err != nil {
		return teleplay.Outgoing{}, err
	}
	return b.showFile(ctx, user, file)
}

// documentExtension matches names that end with an extension such as ".md", but not "Mr.Bean" and
// "Version 1.2".
var documentExtension = regexp.MustCompile(`[^.]\.([a-z][a-z0-9]{0,4}|[A-Z][A-Z0-9]{1,4}|7z)$`)
