package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// telegramStats has the fields of the response to GET /stats, of the fake Telegram's control API,
// that benchmarks use.
type telegramStats struct {
	Totals   telegramCounters            `json:"totals"`
	Accounts map[string]telegramCounters `json:"accounts"`
	Process  struct {
		CPU float64 `json:"cpu_seconds"`
	} `json:"process"`
}

// telegramCounters has the fake Telegram's counters for one account, or for all accounts together.
type telegramCounters struct {
	Floods          int   `json:"floods"`
	ReferenceErrors int   `json:"reference_errors"`
	BytesSent       int64 `json:"bytes_sent"`
	BytesReceived   int64 `json:"bytes_received"`
	BytesUploaded   int64 `json:"bytes_uploaded"`
	Methods         map[string]struct {
		Calls int64 `json:"calls"`
		Bytes int64 `json:"bytes"`
	} `json:"methods"`
}

func (t *fakeTelegram) stats(ctx context.Context) (s telegramStats, err error) {
	return s, t.call(ctx, http.MethodGet, "/stats", nil, &s)
}

// fetchedBytes returns how many bytes of files all bots together have fetched from the fake
// Telegram.
func (t *fakeTelegram) fetchedBytes(ctx context.Context) (n int64, err error) {
	s, err := t.stats(ctx)
	for _, a := range s.Accounts {
		n += a.Methods["upload.getFile"].Bytes
	}
	return n, err
}

// fetchedBytesWhenIdle waits until the bots have fetched no bytes of files for 400 ms. Then it
// returns how many they have fetched since the fake Telegram started.
func (t *fakeTelegram) fetchedBytesWhenIdle(ctx context.Context) (int64, error) {
	// quiet is how long the bots must have fetched nothing: longer than several round trips.
	const quiet, interval = 400 * time.Millisecond, 20 * time.Millisecond
	last, since := int64(-1), time.Now()
	for {
		n, err := t.fetchedBytes(ctx)
		if err != nil {
			return 0, err
		}
		if n != last {
			last, since = n, time.Now()
		}
		if time.Since(since) >= quiet {
			return n, nil
		}
		if err := sleep.For(ctx, interval); err != nil {
			return 0, err
		}
	}
}

// fetchedDuring calls the function read, and then waits until the bots fetch nothing more from the
// fake Telegram. It returns how many bytes of files they have fetched since the call of read.
func (t *fakeTelegram) fetchedDuring(ctx context.Context, read func() error) (n int64, err error) {
	before, err := t.fetchedBytesWhenIdle(ctx)
	if err != nil {
		return 0, err
	}
	if err := read(); err != nil {
		return 0, err
	}
	after, err := t.fetchedBytesWhenIdle(ctx)
	return after - before, err
}

// download is a getFile call that has ended.
type download struct {
	arrived  time.Time
	document string
	offset   int64
	bytes    int64
}

// newDownloads returns the getFile calls that have ended since the previous call of newDownloads.
func (t *fakeTelegram) newDownloads(ctx context.Context) (list []download, err error) {
	for {
		var out struct {
			Calls []struct {
				Date  time.Time `json:"date"` // when the getFile call ended
				Took  string    `json:"took"`
				Bytes int64     `json:"bytes"`
				Args  struct {
					Document string `json:"document_id"`
					Offset   int64  `json:"offset"`
				} `json:"args"`
			} `json:"calls"`
			LastSeq int64 `json:"last_seq"`
		}
		if err := t.call(ctx, http.MethodGet, fmt.Sprintf("/calls?method=upload.getFile&after=%d", t.lastCallSeq), nil, &out); err != nil {
			return nil, err
		}
		t.lastCallSeq = out.LastSeq
		if len(out.Calls) == 0 {
			return list, nil
		}
		for _, c := range out.Calls {
			took, err := time.ParseDuration(c.Took)
			if err != nil {
				return nil, err
			}
			list = append(list, download{c.Date.Add(-took), c.Args.Document, c.Args.Offset, c.Bytes})
		}
	}
}

// lastRequestTime returns when the latest of the newDownloads reached the fake Telegram. It fails if
// there is none.
func (t *fakeTelegram) lastRequestTime(ctx context.Context) (last time.Time, err error) {
	calls, err := t.newDownloads(ctx)
	if err == nil && len(calls) == 0 {
		err = errors.New("no new getFile call to the fake Telegram has ended")
	}
	for _, c := range calls {
		if c.arrived.After(last) {
			last = c.arrived
		}
	}
	return last, err
}

// laneID identifies a connection of a bot to the fake Telegram.
type laneID struct {
	account, connection int64
}

// sentBytes returns, for each open connection of the given bots, how many bytes the fake Telegram
// has sent over the connection.
func (t *fakeTelegram) sentBytes(ctx context.Context, bots []bot) (map[laneID]int64, error) {
	list := map[laneID]int64{}
	for _, b := range bots {
		var out struct {
			Sessions []struct {
				Connection int64 `json:"connection"`
				Sent       int64 `json:"bytes_sent"`
			} `json:"sessions"`
		}
		if err := t.call(ctx, http.MethodGet, fmt.Sprintf("/sessions?open=true&account=%d", b.ID), nil, &out); err != nil {
			return nil, err
		}
		for _, s := range out.Sessions {
			list[laneID{b.ID, s.Connection}] += s.Sent
		}
	}
	return list, nil
}
