package demo

import (
	"context"
	"fmt"
	"net/http"
	"path"
	"slices"
)

// ChannelTitle is the title of the channel that the demo's user can attach.
const ChannelTitle = "Film Club"

// demoPost is a post of that channel: a text, a poster, or a sample film under another name.
type demoPost struct {
	text   string
	poster string // name of a picture in coverPictures
	film   string // path of a film in SampleFiles
	name   string // the film's file name in the post
}

const demoSeason = "sample/Series/Northern Waters (2022)/Season 02/"

var Posts = []demoPost{
	{text: "Welcome to the Film Club! 🍿 New films every Friday."},
	{poster: "covers/Sea of Sand poster.jpg", text: "🎬 Sea of Sand (2016)\n⭐ 7.4\n#adventure"},
	{film: "sample/Films/Salt Road (2019)/Salt Road (2019).mp4", name: "video_2024-03-02.mp4"},
	{film: "sample/Films/Night Tram (2023)/Night Tram (2023).mp4", name: "@FilmClub_Last_Stop_2021_720p.mp4", text: "🔥 Join @FilmClub"},
	{film: "sample/Films/Slow Orbit (2022)/Slow Orbit (2022).mp4", name: "4471.mp4", text: "🎬 Title: Second Moon\n📅 Year: 2020"},
	{film: demoSeason + "Northern Waters - S02E01 - The Forest Coast.mp4", name: "[FC]_Far_Shores_S01_EP01.mp4", text: "#Far_Shores"},
	{film: demoSeason + "Northern Waters - S02E02 - Ice.mp4", name: "02.mp4", text: "📺 Far Shores\nSeason: 1\nEpisode: 2"},
}

// item uploads the files of a post, and returns the post as the fake Telegram's control API expects it.
func (p demoPost) item(ctx context.Context, control ControlAPI) (_ map[string]any, err error) {
	var media map[string]any
	switch {
	case p.poster != "":
		media = map[string]any{"kind": "photo"}
		media["source"], err = uploadBlob(ctx, control, coverPictures, p.poster)
	case p.film != "":
		media = map[string]any{"kind": "video", "file_name": p.name, "duration": 12, "width": 640, "height": 360} // true of each film in Posts
		if media["source"], err = uploadBlob(ctx, control, SampleFiles, p.film); err != nil {
			return nil, err
		}
		media["thumb"], err = uploadBlob(ctx, control, coverPictures, "covers/"+path.Base(p.film)+".jpg")
	}
	return map[string]any{"text": p.text, "media": media}, err
}

// Channel returns the control API's path of the channel that can be attached. It creates the channel, without bots, if it is missing.
func Channel(ctx context.Context, control ControlAPI) (string, error) {
	c, err := findOrAddChannel(ctx, control)
	return c.path(), err
}

type fakeChannel struct {
	ID     int64
	PeerID int64 `json:"peer_id"`
	Title  string
}

func (c fakeChannel) path() string { return fmt.Sprint("/channels/", c.ID) }

func findOrAddChannel(ctx context.Context, control ControlAPI) (c fakeChannel, err error) {
	var info struct{ Channels []fakeChannel }
	if err := control.Do(ctx, http.MethodGet, "/info", nil, &info); err != nil {
		return c, err
	}
	if i := slices.IndexFunc(info.Channels, func(c fakeChannel) bool { return c.Title == ChannelTitle }); i >= 0 {
		return info.Channels[i], nil
	}
	err = control.Do(ctx, http.MethodPost, "/channels", map[string]any{"title": ChannelTitle}, &c)
	return c, err
}

// FillChannel gives the first user a channel with films, unless an earlier start has done so.
func FillChannel(ctx context.Context, control ControlAPI) error {
	channel, err := Channel(ctx, control)
	if err != nil {
		return err
	}
	var posted struct {
		LastID int32 `json:"last_id"`
	}
	if err := control.Do(ctx, http.MethodGet, channel+"/messages?limit=1", nil, &posted); err != nil || posted.LastID > 0 {
		return err
	}
	items := make([]map[string]any, len(Posts))
	for i, p := range Posts {
		if items[i], err = p.item(ctx, control); err != nil {
			return err
		}
	}
	return control.Do(ctx, http.MethodPost, channel+"/messages", map[string]any{"items": items}, nil)
}
