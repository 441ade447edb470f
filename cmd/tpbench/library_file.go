package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// libraryFile is a synthetic file in the node's library.
type libraryFile struct {
	id   string // id of the file in the URL of its stream; may be followed by "?ticket=" and a ticket
	size int64
	seed fileSeed
}

// fileMessage returns a message with a synthetic file in the bots' home data centre, as the control API expects it.
func (t *fakeTelegram) fileMessage(name string, seed uint32, size int64) jsonObject {
	return jsonObject{"media": jsonObject{
		"kind": "document", "file_name": name, "mime_type": "application/octet-stream",
		"source": jsonObject{"seed": seed, "size": size}, "dc": t.HomeDC,
	}}
}

// videoMessage does what fileMessage does, for a film.
func (t *fakeTelegram) videoMessage(name string, seed uint32, size int64, duration time.Duration) jsonObject {
	return jsonObject{"media": jsonObject{
		"kind": "video", "file_name": name, "mime_type": "video/x-matroska", "duration": int(duration.Seconds()), "width": 1920, "height": 1080,
		"source": jsonObject{"seed": seed, "size": size}, "dc": t.HomeDC,
	}}
}

// uploadFile sends a synthetic file to the bot, as a user would, and waits until the bot has added
// the file to the library. The link in the bot's reply contains the file's id.
func (n *nodeProcess) uploadFile(ctx context.Context, seed uint32, size int64) (*libraryFile, error) {
	return n.uploadPost(ctx, n.telegram.fileMessage(fmt.Sprintf("%d.bin", seed), seed, size), seed, size)
}

func (n *nodeProcess) uploadPost(ctx context.Context, post jsonObject, seed uint32, size int64) (*libraryFile, error) {
	type message struct {
		ID      int64  `json:"id"`
		ReplyTo int64  `json:"reply_to"`
		Text    string `json:"text"`
		Buttons [][]struct {
			URL string `json:"url"`
		} `json:"buttons"`
	}
	var sent struct {
		Messages []message `json:"messages"`
		Rev      int64     `json:"rev"`
	}
	chat := fmt.Sprintf("/users/%d/chats/%d", n.telegram.Users[0].ID, n.telegram.Bots[0].ID)
	if err := n.telegram.call(ctx, http.MethodPost, chat+"/messages", post, &sent); err != nil {
		return nil, err
	}
	if len(sent.Messages) != 1 {
		return nil, fmt.Errorf("sending one file to the bot made %d messages instead of one", len(sent.Messages))
	}
	own := sent.Messages[0].ID
	for end := time.Now().Add(waitTimeout); time.Now().Before(end); {
		if err := n.telegram.call(ctx, http.MethodGet, fmt.Sprintf("%s?after_rev=%d&wait=5s", chat, sent.Rev), nil, &sent); err != nil {
			return nil, err
		}
		for _, m := range sent.Messages {
			if m.ReplyTo != own {
				continue
			}
			for _, row := range m.Buttons {
				for _, b := range row {
					if _, id, ok := strings.Cut(b.URL, "/watch/"); ok {
						return &libraryFile{id, size, fileSeed(seed)}, nil
					}
				}
			}
			return nil, fmt.Errorf("the bot did not accept the synthetic file, but replied: %s", m.Text)
		}
	}
	return nil, errors.New("the bot did not reply to the synthetic file in time")
}

// withTicket returns the file f with a ticket after its id. With the ticket, a node need not ask
// the leader whether the viewer may read the file.
func (n *nodeProcess) withTicket(ctx context.Context, f *libraryFile) (*libraryFile, error) {
	var out struct {
		Ticket string `json:"ticket"`
	}
	err := n.call(ctx, http.MethodPost, "/api/files/"+f.id+"/ticket", jsonObject{}, &out)
	return &libraryFile{f.id + "?ticket=" + out.Ticket, f.size, f.seed}, err
}
