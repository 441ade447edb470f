package bot

import (
	"context"
	"errors"
	"path"
	"regexp"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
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
	return teleplay.Outgoing{Text: text, Buttons: [][]teleplay.Button{{{Text: user.T("Cancel"), Data: back}}}}, b.o.Catalog.Ask(ctx, user.TelegramID, q)
}

func (b *Bot) askFileName(ctx context.Context, user viewer, file int32) (teleplay.Outgoing, error) {
	f, err := b.ownFile(ctx, user, file)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	text := user.T("Send me the new name for {name}.", texts.Values{"name": safeText(f.Name)})
	if f.Work != nil && f.Work.Kind != teleplay.WorkAlbum {
		text += "\n\n" + user.T("This renames only the file. To change the title of a whole film or series, use Edit in the web app.")
	}
	return b.askForName(ctx, user, fileNameQuestion, file, text, "file:"+id(file))
}

func (b *Bot) askFolderName(ctx context.Context, user viewer, folder int32) (teleplay.Outgoing, error) {
	f, err := b.o.Catalog.Folder(ctx, user.ID, folder)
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
		f, err := b.o.Catalog.Folder(ctx, user.ID, parent)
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

// endQuestion ends the open question of a chat, so that the person's next text is no answer to it.
func (b *Bot) endQuestion(ctx context.Context, chat int64) error {
	q, err := b.o.Catalog.Asked(ctx, chat)
	if err != nil || q.Kind == "" {
		return err
	}
	return b.o.Catalog.Ask(ctx, chat, teleplay.Question{})
}

// isCodeNotName reports whether a text that could answer a question is meant as a login code. Six digits that no device has
// shown are a name, such as "202407". Such names have their own limit of guesses, so they cannot block the user's logins.
func (b *Bot) isCodeNotName(ctx context.Context, user viewer, text string) (bool, error) {
	code, ok := loginCode(text)
	if !ok || strings.Contains(text, linkStart) {
		return ok, nil
	}
	if _, full := b.digitNames.full(user.TelegramID); full {
		return false, nil
	}
	_, err := b.o.Catalog.ClaimCode(ctx, code, user.ID)
	switch {
	case err == nil, teleplay.CodeOf(err) == "rate_limited", teleplay.CodeOf(err) == "code_expired":
		return true, nil
	case errors.Is(err, teleplay.ErrNotFound):
		b.digitNames.add(user.TelegramID)
		return false, nil
	}
	return false, err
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
		m, err = b.renameFolder(ctx, user, q.Target, name)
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
	f, err := b.o.Catalog.File(ctx, user.ID, file)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	ext := path.Ext(f.Name)
	keepsType := ingest.IsVideoAudioOrImage(f.Name) || !documentExtension.MatchString(name)
	if name != "" && !ingest.IsVideoAudioOrImage(name) && !strings.EqualFold(path.Ext(name), ext) && keepsType {
		name = ingest.TruncateName(name+ext, ext)
	}
	if _, err = b.o.Catalog.ChangeFile(ctx, user.ID, file, teleplay.FileChange{Name: &name, WithSubtitles: true, RefuseTaken: true}); err != nil {
		return teleplay.Outgoing{}, err
	}
	m, err := b.showFile(ctx, user, file)
	return withOldName(user.Language, m, f.Name), err
}

func (b *Bot) renameFolder(ctx context.Context, user viewer, folder int32, name string) (teleplay.Outgoing, error) {
	old, err := b.o.Catalog.Folder(ctx, user.ID, folder)
	if err == nil {
		_, err = b.o.Catalog.ChangeFolder(ctx, user.ID, folder, teleplay.FolderChange{Name: &name})
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m, err := b.showFolder(ctx, user, folder, 1)
	return withOldName(user.Language, m, old.Name), err
}

// withOldName lets a person undo a renaming that they did not mean.
func withOldName(l *texts.Language, m teleplay.Outgoing, old string) teleplay.Outgoing {
	m.Text += "\n\n" + l.T("Renamed. The old name was: {name}", texts.Values{"name": safeText(old)})
	return m
}

// documentExtension matches names that end with an extension such as ".md", but not "Mr.Bean" and
// "Version 1.2".
var documentExtension = regexp.MustCompile(`[^.]\.([a-z][a-z0-9]{0,4}|[A-Z][A-Z0-9]{1,4}|7z)$`)
