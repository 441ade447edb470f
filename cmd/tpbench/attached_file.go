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
	peer, err := r.telegram.addChannel(ctx, r.telegram.fileMessage(fmt.Sprintf("%d.bin", r.seed), r.seed, size))
	if err != nil {
		return nil, err
	}
	var channel struct {
		Folder int `json:"folder_id"`
	}
	if err := r.call(ctx, http.MethodPost, "/api/channels", jsonObject{"channel_id": peer}, &channel); err != nil {
		return nil, err
	}
	var folder struct {
		Files []struct {
			ID int `json:"id"`
		} `json:"files"`
	}
	if err := poll(ctx, 100*time.Millisecond, waitTimeout, "the node did not find the file of the attached channel in time", func() bool {
		return r.call(ctx, http.MethodGet, fmt.Sprint("/api/files?folder_id=", channel.Folder), nil, &folder) == nil && len(folder.Files) == 1
	}); err != nil {
		return nil, err
	}
	return &libraryFile{fmt.Sprint(folder.Files[0].ID), size, fileSeed(r.seed)}, nil
}

// addChannel creates a channel with one post, adds all bots to it, and returns its id as the Bot API writes it.
func (t *fakeTelegram) addChannel(ctx context.Context, post jsonObject) (int64, error) {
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
	return channel.Peer, t.call(ctx, http.MethodPost, path+"/messages", jsonObject{"items": []any{post}}, nil)
}
