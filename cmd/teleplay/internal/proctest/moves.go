package proctest

import (
	"bytes"
	"fmt"
	"net/http"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// MovingSite has films of one size, and a second channel in which their message ids will belong to other films.
type MovingSite struct {
	*HomeSite
	Next     *ScannedChannel
	unplayed []SyntheticFilm
}

func NewMovingSite(s *HomeSite, films int) *MovingSite {
	m := &MovingSite{HomeSite: s, Next: NewScannedChannel(s.Fixture, "New storage")}
	m.Next.SetBot(map[string]any{"role": "admin"})
	m.SetHelperRole("admin")
	m.Next.Post(false, EpisodePost("Other.mkv", 100))
	for i := range films {
		m.unplayed = append(m.unplayed, s.SendVideo(fmt.Sprintf("Film %c.mkv", 'A'+i), EpisodeSize))
	}
	return m
}

// Take returns a film that must come from Telegram.
func (m *MovingSite) Take() (film SyntheticFilm) {
	film, m.unplayed = m.unplayed[0], m.unplayed[1:]
	return film
}

func (m *MovingSite) SetHelperRole(role string) {
	m.Next.Control(http.MethodPut, fmt.Sprint("/channels/{id}/members/", m.Telegram.Bots[1].ID), map[string]any{"role": role}, nil)
}

// MoveAndDeleteOldChannel also checks that these films and the unplayed ones still need Telegram.
func (m *MovingSite) MoveAndDeleteOldChannel(films ...SyntheticFilm) {
	m.T.Helper()
	m.Call(http.MethodPost, "/api/admin/channel", map[string]any{"channel_id": m.Next.Peer}, nil)
	wait.Until(m.T, "the move is done", func() bool {
		var status struct{ State string }
		m.Call(http.MethodGet, "/api/admin/channel", nil, &status)
		return status.State == "done"
	})
	db := &BackupFixture{Fixture: m.Fixture}
	if len(db.Rows(`SELECT a.number FROM post_addresses a JOIN post_addresses b ON b.message = a.number AND b.number <> a.number`)) == 0 {
		m.T.Fatal("no film has got the message id that another one had")
	}
	for _, film := range append(films, m.unplayed...) {
		if m.Downloaded(film) >= film.Size {
			m.T.Fatalf("film %d is cached before it was played", film.Seed)
		}
	}
	m.AsChannelOwner(http.MethodDelete, "/channels/1700000001", nil)
}

// PlayTicket returns the headers by which browsers cache the film.
func (m *MovingSite) PlayTicket(url string, film SyntheticFilm) string {
	m.T.Helper()
	res, body := m.GetWith(url)
	if !bytes.Equal(body, EpisodeBytes(film.Seed)) {
		m.T.Errorf("film %d at %.50s: wrong bytes %.150q; HTTP status %d", film.Seed, url, body, res.StatusCode)
	}
	return fmt.Sprint(res.Header["Etag"], res.Header["Last-Modified"], res.Header["Cache-Control"])
}

type CreatedChannel struct {
	ID   int64
	Peer int64 `json:"peer_id"`
}

// MakeNextChannel makes a channel in which a bot is an administrator.
func MakeNextChannel(control func(method, path string, in, out any), bot int64) (c CreatedChannel) {
	control("POST", "/channels", map[string]any{"title": "Second home"}, &c)
	control("PUT", fmt.Sprintf("/channels/%d/members/%d", c.ID, bot), map[string]any{"role": "admin"}, nil)
	return c
}
