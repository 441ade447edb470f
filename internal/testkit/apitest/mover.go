package apitest

import (
	"context"
	"fmt"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// MemoryMover only notes what it is asked for. Package mover tests the real one.
type MemoryMover struct {
	channel atomic.Int64
	Sent    atomic.Int32
}

func (m *MemoryMover) Status(context.Context) (move.Status, error) {
	if m.channel.Load() == 0 {
		return move.Status{State: move.Idle, Channel: Channel}, nil
	}
	return move.Status{State: move.Moving, Channel: m.channel.Load(), Moved: 1, Left: 2, Lost: 3, Problem: "Wait."}, nil
}

func (m *MemoryMover) Preview(context.Context, int64) (move.Preview, error) {
	return move.Preview{Title: "New", FromHome: move.Amount{Files: 2, Bytes: 20}, Lost: move.Amount{Files: 3, Bytes: 30}}, nil
}

func (m *MemoryMover) Start(_ context.Context, channel int64) error {
	m.channel.Store(channel)
	return nil
}

func (m *MemoryMover) SendAgain(_ context.Context, f teleplay.File) error {
	if f.Name == "Nowhere" {
		return teleplay.Fail(teleplay.ErrConflict, "not_at_home", "No.")
	}
	m.Sent.Store(f.ID)
	return nil
}

func (m *MemoryMover) SendAll(ctx context.Context, files []teleplay.File) error {
	return m.SendAgain(ctx, files[0])
}

func (m *MemoryMover) Lost(_ context.Context, user int32, page, perPage int) ([]move.LostFile, int, error) {
	return []move.LostFile{{ID: 1, Path: fmt.Sprint(user, page, perPage), Source: "/films/a.mkv", Size: 9}}, 3, nil
}

func fixedSafety(context.Context, int32) (move.Safety, error) {
	photos := move.Folder{ID: 1, Name: "Photos", Amount: move.Amount{Files: 1, Bytes: 10}}
	return move.Safety{All: move.Amount{Files: 5, Bytes: 50}, RoomNeeded: 40, Irreplaceable: []move.Folder{photos}}, nil
}
