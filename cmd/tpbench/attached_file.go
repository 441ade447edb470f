package main

import (
	"context"
	"fmt"
	"net/http"
	"time"
)

// attachNewFile posts a synthetic file to a new channel of the user, attaches the channel, and waits until the library has the file.
func (r *nodeRun) attachNewFile(ctx context.Context, size int64) (*libraryFile, error) {
	r.seed++
	id, err := r.attachChannel(ctx, r.telegram.fileMessage(fmt.Sprintf("%d.bin", r.seed), r.seed, size))
	if err != nil {
		return nil, err
	}
	var folder struct {
		Files [1]struct {
			ID int `json:"id"`
		} `json:"files"`
	}
	err = r.call(ctx, http.MethodGet, fmt.Sprint("/api/files?folder_id=", id), nil, &folder)
	return &libraryFile{fmt.Sprint(folder.Files[0].ID), size, fileSeed(r.seed)}, err
}

// attachChannel attaches a new channel with some posts, waits until the library has their files, and returns the id of their folder.
func (n *nodeProcess) attachChannel(ctx context.Context, posts ...jsonObject) (folder int, err error) {
	peer, err := n.telegram.addChannel(ctx, posts)
	if err != nil {
		return 0, err
	}
	var channel struct {
		ID     int `json:"id"`
		Folder int `json:"folder_id"`
		Files  int `json:"files"`
	}
	if err := n.call(ctx, http.MethodPost, "/api/channels", jsonObject{"channel_id": peer}, &channel); err != nil {
		return 0, err
	}
	limit := waitTimeout + time.Duration(len(posts))*time.Second/25 // a scan reads at most 100 posts in a second
	err = poll(ctx, 500*time.Millisecond, limit, "the node did not find the files of the attached channel in time", func() bool {
		return n.call(ctx, http.MethodGet, fmt.Sprint("/api/channels/", channel.ID), nil, &channel) == nil && channel.Files == len(posts)
	})
	return channel.Folder, err
}

// addChannel creates a channel with some posts, adds all bots to it, and returns its id as the Bot API writes it.
func (t *fakeTelegram) addChannel(ctx context.Context, posts []jsonObject) (int64, error) {
	var channel struct {
		ID   int64 `json:"id"`
		Peer int64 `json:"peer_id"`
	}
	if err := t.call(ctx, http.MethodPost, "/channels", jsonObject{"title": "Films"}, &channel); err != nil {
		return 0, err
	}
	path := fmt.Sprint("/channels/", channel.ID)
	for _, b := range t.Bots {
		if err := t.call(ctx, http.MethodPut, fmt.Sprint(path, "/members/", b.ID), jsonObject{"role": "admin", "rights": []string{}}, nil); err != nil {
			return 0, err
		}
	}
	_, err := t.post(ctx, channel.ID, posts...)
	return channel.Peer, err
}
