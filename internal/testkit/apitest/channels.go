package apitest

import (
	"context"
	"slices"
	"sync"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// firstChannel is the ID of the first attached channel. It has as many digits as the IDs of files.
const firstChannel = 3_000_001

// MemoryChannels attaches each channel without asking Telegram. Package follow tests the real service.
type MemoryChannels struct {
	db         *catalog.DB
	Candidates []attach.Candidate
	Refusals   map[int64]error

	mu       sync.Mutex
	channels []attach.Channel // by ID, from firstChannel on; a detached one has no User
}

func (m *MemoryChannels) List(_ context.Context, user teleplay.User) ([]attach.Channel, []attach.Candidate, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(m.channels), func(c attach.Channel) bool { return c.User != user.ID }), m.Candidates, nil
}

func (m *MemoryChannels) Attach(ctx context.Context, user teleplay.User, r attach.Request) (attach.Channel, error) {
	if err := m.Refusals[r.TelegramID]; err != nil {
		return attach.Channel{}, err
	}
	if r.Parent != 0 {
		parent, err := m.db.Folder(ctx, user.ID, r.Parent)
		if err != nil {
			return attach.Channel{}, err
		}
		if parent.User != user.ID {
			return attach.Channel{}, teleplay.ErrDenied
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	c := attach.Channel{
		ID: firstChannel + int32(len(m.channels)), User: user.ID, TelegramID: r.TelegramID, Title: r.Name,
		State: attach.Ready, FoundContent: attach.Photos,
	}
	c.Folder = max(r.Parent, 1)
	m.channels = append(m.channels, c)
	return c, nil
}

func (m *MemoryChannels) with(user teleplay.User, id int32, f func(*attach.Channel)) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	i := slices.IndexFunc(m.channels, func(c attach.Channel) bool { return c.ID == id && c.User == user.ID })
	if i < 0 {
		return teleplay.ErrNotFound
	}
	f(&m.channels[i])
	return nil
}

func (m *MemoryChannels) Channel(_ context.Context, user teleplay.User, id int32) (found attach.Channel, err error) {
	err = m.with(user, id, func(c *attach.Channel) { found = *c })
	return found, err
}

func (m *MemoryChannels) Scan(_ context.Context, user teleplay.User, id int32) error {
	return m.with(user, id, func(c *attach.Channel) { c.State, c.Scanned, c.ScanEnd = attach.Scanning, 200, 900 })
}

func (m *MemoryChannels) Detach(_ context.Context, user teleplay.User, id int32) error {
	return m.with(user, id, func(c *attach.Channel) { c.User = 0 })
}

func (m *MemoryChannels) SetContent(_ context.Context, user teleplay.User, id int32, content attach.Content) error {
	return m.with(user, id, func(c *attach.Channel) { c.ChosenContent = content })
}
