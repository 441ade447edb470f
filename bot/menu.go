package bot

import (
	"context"
	"errors"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
)

// menu returns the list of the bot's commands that Telegram shows when a person types a slash.
func menu(l *texts.Language) []teleplay.Command {
	return []teleplay.Command{
		{Name: "start", Description: l.TIn("bot command", "welcome message and a link to the web app")},
		{Name: "myfiles", Description: l.TIn("bot command", "your ten newest files")},
		{Name: "folders", Description: l.TIn("bot command", "browse and share your folders")},
		{Name: "search", Description: l.TIn("bot command", "find a title or a file: /search night")},
		{Name: "file", Description: l.TIn("bot command", "show the file with this id: /file 4821903")},
		{Name: "newfolder", Description: l.TIn("bot command", "create a folder: /newfolder Films")},
		{Name: "deletefolder", Description: l.TIn("bot command", "delete a folder: /deletefolder Films")},
		{Name: "saveto", Description: l.TIn("bot command", "choose the folder for the files that you send me")},
		{Name: "channels", Description: l.TIn("bot command", "add the films of your Telegram channels")},
		{Name: "news", Description: l.TIn("bot command", "turn messages about new episodes on or off")},
		{Name: "kept", Description: l.TIn("bot command", "see what is kept at home")},
		{Name: "trash", Description: l.TIn("bot command", "restore deleted files and folders")},
		{Name: "login", Description: l.TIn("bot command", "log in on a device: /login 482913, or get a code to type there")},
		{Name: "web", Description: l.TIn("bot command", "get a link that logs you in to the web app")},
		{Name: "sessions", Description: l.TIn("bot command", "see where you are logged in")},
		{Name: "logout_all", Description: l.TIn("bot command", "log out on all devices")},
		{Name: "people", Description: l.TIn("bot command", "for administrators: allow and remove people")},
		{Name: "cancel", Description: l.TIn("bot command", "cancel what I asked you")},
		{Name: "help", Description: l.TIn("bot command", "what I can do")},
	}
}

// maxDescriptionLength is the longest description of a command that Telegram accepts.
const maxDescriptionLength = 256

// setCommands sends the menus to Telegram after each start. Telegram shows each person the one in the language of their
// app, or else the English one.
func (b *Bot) setCommands(ctx context.Context) error {
	b.retryMenu(ctx, func() error { return b.o.Talk.SetCommands(ctx, menu(nil)) })
	if b.o.SetCommandsIn == nil {
		return nil
	}
	for _, l := range languages.OfSource("bot/menu.go") {
		list := menu(l)
		for i, c := range list {
			list[i].Description = truncateText(withDirection(l, say(c.Description)).Text, maxDescriptionLength)
		}
		b.retryMenu(ctx, func() error {
			err := b.o.SetCommandsIn(ctx, l.Tag(), list)
			if errors.Is(err, teleplay.ErrInvalid) {
				b.o.Log.Warn("Telegram rejected the bot's menu of commands for a language", "language", l.Tag(), "err", err)
				return nil
			}
			return err
		})
	}
	return nil
}

// retryMenu calls send until it succeeds or ctx ends.
func (b *Bot) retryMenu(ctx context.Context, send func() error) {
	var wait backoff
	for ctx.Err() == nil {
		err := send()
		if err == nil || ctx.Err() != nil {
			return
		}
		pause := wait.next(err)
		b.o.Log.Warn("sending the bot's menu of commands to Telegram failed, retrying", "retry_in", pause, "err", err)
		if sleep.For(ctx, pause) != nil {
			return
		}
	}
}
