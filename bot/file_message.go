package bot

import (
	"context"
	"fmt"

	"github.com/teleplay/teleplay"
)

// showFile returns a message that describes a file, with buttons for what the user can do with the
// file.
func (b *Bot) showFile(ctx context.Context, user teleplay.User, n int32) (teleplay.Outgoing, error) {
	f, err := b.o.Library.File(ctx, user.ID, n)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := b.card(user, f)
	if f.Folder != 0 {
		d, err := b.o.Library.Folder(ctx, user.ID, f.Folder)
		if err != nil {
			return teleplay.Outgoing{}, err
		}
		m.Text += "\nin " + safeText(d.Name)
		if d.OwnerName != "" {
			m.Text += ", shared by " + oneLine(d.OwnerName)
		}
	}
	if f.User == user.ID {
		if m, err = b.explainPieces(ctx, m, f); err != nil {
			return m, err
		}
	}
	m, err = b.addFileKeeps(ctx, user, m, f)
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: "My files", Data: "show_files"}})
	return m, err
}

// savedCard returns the bot's reply to a user's message that has brought one new file.
func (b *Bot) savedCard(user teleplay.User, f teleplay.File, message int32) teleplay.Outgoing {
	m := withHeading("Saved", b.card(user, f))
	m.ReplyTo, m.Buttons = message, append(m.Buttons, b.keepFileButtons(f)...)
	return m
}

// savedCards returns one message that tells a user that several new files are saved. It is a reply
// to the user's message with the id message.
func savedCards(files []teleplay.File, message int32) teleplay.Outgoing {
	m := say("Saved " + countOf(len(files), "file"))
	m.ReplyTo = message
	if len(files) > itemsPerPage {
		m.Text += fmt.Sprintf(". Here are the first %d files:", itemsPerPage)
	}
	m.Text += joinedNames(files)
	m.Buttons = append(fileButtons(files[:min(len(files), itemsPerPage)]), []teleplay.Button{{Text: "My files", Data: "show_files"}})
	return m
}

// withHeading adds a line above the text of a message.
func withHeading(line string, m teleplay.Outgoing) teleplay.Outgoing {
	m.Text = line + "\n" + m.Text
	for i := range m.Entities {
		m.Entities[i].Offset += utf16Len(line + "\n")
	}
	return m
}

// describe returns a message that describes a file: its name in bold, its kind, size, duration and id.
// The message also has a link to open the file.
func (b *Bot) describe(f teleplay.File) teleplay.Outgoing {
	name := safeText(f.Name)
	text := name + "\n" + string(f.Kind) + ", " + teleplay.FormatSize(f.Size)
	if f.Duration > 0 {
		text += ", " + formatDuration(f.Duration)
	}
	text += "\nid " + id(f.ID)
	if f.Address.Attached {
		text += "\nFrom an attached channel"
	}
	if f.Joined {
		text += "\nJoined from " + countOf(len(f.Segments), "piece")
	}
	return b.withLink(teleplay.Outgoing{
		Text:     text,
		Entities: []teleplay.Entity{{Kind: "bold", Offset: 0, Length: utf16Len(name)}},
	}, "Open", "/watch/"+id(f.ID))
}

// card returns a message that describes a file to a user. Its owner gets buttons to rename, move, share and
// delete it.
func (b *Bot) card(user teleplay.User, f teleplay.File) teleplay.Outgoing {
	m := b.describe(f)
	if f.User != user.ID {
		return m
	}
	share := teleplay.Button{Text: "Share", Data: "sharefile:" + id(f.ID)}
	if f.Link != nil && f.Link.Expires.After(b.o.Now()) {
		share = teleplay.Button{Text: "Stop sharing", Data: "unsharefile:" + id(f.ID)}
	}
	m.Buttons = append(m.Buttons,
		[]teleplay.Button{{Text: "Rename", Data: "renamefile:" + id(f.ID)}, {Text: "Move", Data: "move:" + id(f.ID)}},
		[]teleplay.Button{share, {Text: "Delete", Data: "delfile:" + id(f.ID)}})
	if f.Joined {
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: "Separate", Data: "separate:" + id(f.ID)}})
	}
	return m
}

// shareFile returns a message that describes a file and contains its public link. It makes the link
// if the file has none.
func (b *Bot) shareFile(ctx context.Context, user teleplay.User, file int32) (teleplay.Outgoing, error) {
	url, err := b.o.Share(ctx, user.ID, file)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m, err := b.showFile(ctx, user, file)
	m.Text += "\n\nAnyone with this link can open the file without logging in:\n" + url
	return m, err
}

func (b *Bot) unshareFile(ctx context.Context, user teleplay.User, file int32) (teleplay.Outgoing, error) {
	f, err := b.ownFile(ctx, user, file)
	if err == nil && f.Link != nil {
		err = b.o.Library.DropLink(ctx, user.ID, f.Link.ID)
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	return b.showFile(ctx, user, file)
}

func (b *Bot) deleteFile(ctx context.Context, user teleplay.User, file int32) (teleplay.Outgoing, error) {
	f, err := b.o.Library.File(ctx, user.ID, file)
	if err == nil {
		_, err = b.o.Library.TrashFiles(ctx, user.ID, []int32{file}, true)
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m, err := b.deletedMessage(ctx, user, teleplay.Trashed{ID: file, Name: f.Name})
	if f.Address.Attached {
		m.Text += " This only removes it from the library: its post stays in the channel."
	}
	return m, err
}
