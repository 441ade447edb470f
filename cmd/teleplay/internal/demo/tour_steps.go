package demo

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
)

// tourState is the answer to each step. The web app describes it in web/src/features/tour/api/tour.ts.
type tourState struct {
	Film     int  `json:"film"`
	KeptFilm int  `json:"kept_film"`
	Line     line `json:"line"`
	Follower struct {
		Name    string `json:"name"`
		URL     string `json:"url"`
		Stopped bool   `json:"stopped"`
	} `json:"follower"`
	CutOff        bool `json:"cut_off"`
	ChannelFolder int  `json:"channel_folder"` // 0 = the channel is not attached
}

type line struct {
	RTT      string `json:"rtt"`
	Downlink int64  `json:"downlink"`
}

type step func(context.Context) error

// handler answers the nodes. Each step may be repeated. A step that needs Telegram or all nodes first brings them back.
func (t *tour) handler() http.Handler {
	mux := http.NewServeMux()
	for name, steps := range map[string][]step{
		"look":             {},
		"prepare-seek":     {t.checkFilm(t.state.Film, longFilmName), t.connectTelegram},
		"prepare-follower": {t.checkFilm(t.state.Film, longFilmName), t.connectTelegram, t.startFollower},
		"stop-follower":    {t.killFollower},
		"start-follower":   {t.startFollower},
		"cut-telegram":     {t.checkFilm(t.state.KeptFilm, keptFilmName), t.startFollower, t.keepFilm, t.cutTelegram},
		"connect-telegram": {t.connectTelegram},
		"attach-channel":   {t.connectTelegram, t.attachChannel},
		"detach-channel":   {t.connectTelegram, t.detachChannel},
	} {
		mux.HandleFunc("POST "+t.path+"/"+name, func(w http.ResponseWriter, _ *http.Request) {
			state, err := t.run(steps)
			if err != nil {
				http.Error(w, explain(err), http.StatusConflict)
				return
			}
			json.NewEncoder(w).Encode(state)
		})
	}
	return mux
}

// run continues when the browser has left, so that no step stays half done.
func (t *tour) run(steps []step) (tourState, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, s := range steps {
		if err := t.life.Err(); err != nil { // the follower must not start after stop
			return tourState{}, err
		}
		if err := s(t.life); err != nil {
			return tourState{}, err
		}
	}
	t.state.Follower.Stopped = t.follower.hasEnded()
	if channel, err := t.findChannel(t.life); err == nil { // a failure must not hide the buttons that undo a step
		t.state.ChannelFolder = channel.Folder
	}
	return t.state, nil
}

// explain returns a sentence for the administrator: that of the node, if it has refused something.
func explain(err error) string {
	var refusal struct{ Detail string }
	if status, ok := errors.AsType[*httpcall.StatusError](err); ok && json.Unmarshal([]byte(status.Body), &refusal) == nil && refusal.Detail != "" {
		return refusal.Detail
	}
	return fmt.Sprintf("This step has failed: %v.", err)
}

// checkFilm fails if somebody has deleted a film of the tour.
func (t *tour) checkFilm(id int, name string) step {
	return func(ctx context.Context) error {
		err := t.admin.API(ctx, http.MethodGet, fmt.Sprint("/api/files/", id), nil, nil)
		if status, ok := errors.AsType[*httpcall.StatusError](err); ok && status.StatusCode == http.StatusNotFound {
			return fmt.Errorf("the film %q is deleted. Restore it from the trash, or start the demo again", name)
		}
		return err
	}
}

// keepFilm returns when the short film is kept and at home. Somebody may have stopped keeping it.
func (t *tour) keepFilm(ctx context.Context) error {
	if err := t.admin.API(ctx, http.MethodPost, "/api/keeps", map[string]any{"file_id": t.state.KeptFilm}, nil); err != nil {
		return err
	}
	return t.waitFor(ctx, "the kept film is not at home yet", fmt.Sprint("/api/files/", t.state.KeptFilm), "at_home")
}

// killFollower gives it no time to hand anything over, like a power cut.
func (t *tour) killFollower(context.Context) error {
	t.follower.cmd.Process.Kill()
	<-t.follower.ended
	return nil
}

func (t *tour) startFollower(ctx context.Context) error {
	if t.follower.hasEnded() {
		process, err := t.follower.start()
		if err != nil {
			return err
		}
		t.follower.childProcess = process
	}
	if t.state.CutOff { // without Telegram no node reports that it is ready
		return nil
	}
	return waitReady(ctx, &t.follower)
}

func (t *tour) cutTelegram(ctx context.Context) error {
	t.state.CutOff = true
	return t.setDataCentres(ctx, map[string]any{"up": false, "how": "refuse"})
}

func (t *tour) connectTelegram(ctx context.Context) error {
	if err := t.setDataCentres(ctx, map[string]any{"up": true}); err != nil {
		return err
	}
	t.state.CutOff = false
	return t.waitFor(ctx, "the nodes do not reach Telegram yet", "/api/connection", "telegram")
}

func (t *tour) setDataCentres(ctx context.Context, state map[string]any) error {
	var info struct{ DCs []struct{ ID int } }
	err := t.admin.Control.Do(ctx, http.MethodGet, "/info", nil, &info)
	for _, dc := range info.DCs {
		err = errors.Join(err, t.admin.Control.Do(ctx, http.MethodPut, fmt.Sprint("/dcs/", dc.ID), state, nil))
	}
	return err
}

type attachedChannel struct {
	ID     int
	Title  string
	Folder int `json:"folder_id"`
}

// findChannel returns the demo's channel if it is attached, by the tour or by hand.
func (t *tour) findChannel(ctx context.Context) (attachedChannel, error) {
	var list struct{ Channels []attachedChannel }
	err := t.admin.API(ctx, http.MethodGet, "/api/channels", nil, &list)
	for _, c := range list.Channels {
		if c.Title == ChannelTitle {
			return c, nil
		}
	}
	return attachedChannel{}, err
}

// attachChannel does what its owner would do: it makes the bots administrators in Telegram, and confirms in TelePlay.
func (t *tour) attachChannel(ctx context.Context) error {
	if found, err := t.findChannel(ctx); err != nil || found.ID != 0 {
		return err
	}
	id, err := t.setRoleOfBots(ctx, "admin")
	if err != nil {
		return err
	}
	return t.admin.API(ctx, http.MethodPost, "/api/channels", map[string]any{"channel_id": id}, nil)
}

func (t *tour) detachChannel(ctx context.Context) error {
	found, err := t.findChannel(ctx)
	if err == nil && found.ID != 0 {
		err = t.admin.API(ctx, http.MethodDelete, fmt.Sprint("/api/channels/", found.ID), nil, nil)
	}
	if err == nil {
		_, err = t.setRoleOfBots(ctx, "none")
	}
	return err
}

// setRoleOfBots returns the id by which TelePlay knows the channel.
func (t *tour) setRoleOfBots(ctx context.Context, role string) (int64, error) {
	channel, err := findOrAddChannel(ctx, t.admin.Control)
	for _, bot := range t.bots {
		if err == nil {
			err = t.admin.Control.Do(ctx, http.MethodPut, fmt.Sprint(channel.path(), "/members/", bot.ID), map[string]any{"role": role}, nil)
		}
	}
	return channel.PeerID, err
}
