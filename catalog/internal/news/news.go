// Package news decides which new episodes the bot announces to whom. Each step is one commit, so a crash repeats none:
//
//  1. store.Tx.InsertFile notes each new video in the table arrivals. Renaming, sharing and leaving the trash insert no file.
//  2. If the video is an episode that its series never had, it goes into episode_news for each person who follows the series.
//  3. When a person's batch is complete, it becomes one notice in the bot's outbox.
//  4. The bot words the notice when it sends it, from what the person sees then.
//
// A profile has no chat, so what it watches and lists does not count.
package news

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/workstore"
	"github.com/teleplay/teleplay/internal/works"
)

const (
	// A batch is complete when no episode has arrived for quietTime, or when its first one has waited for interval.
	// A person gets at most one announcement in each interval.
	quietTime, interval = 5 * time.Minute, time.Hour
	// batchSize is how many files one transaction looks at, and how many one announcement has at most.
	batchSize = 1000
)

// News finds and stores the announcements of new episodes.
type News struct{ DB *store.DB }

// Announce does steps 2 and 3. The leader calls it once a minute. It writes nothing while nothing is due.
func (n News) Announce(ctx context.Context) error {
	n.DB.CatchUp(ctx)
	if err := whileDue(ctx, n.DB, "find new episodes", settledArrivals, passToViewers); err != nil {
		return err
	}
	return whileDue(ctx, n.DB, "announce new episodes", peopleWithBatch, func(t *store.Tx, people []int32) error { return addNotice(t, people[0]) })
}

// whileDue calls handle until find returns nothing. handle must remove at least one of the results.
func whileDue[T any](ctx context.Context, db *store.DB, what string, find func(*store.Tx) ([]T, error), handle func(*store.Tx, []T) error) error {
	var due []T
	run := func(t *store.Tx) (err error) {
		if due, err = find(t); err != nil || len(due) == 0 || !t.Writes {
			return err
		}
		return handle(t, due)
	}
	for {
		if err := db.Read(ctx, what, run); err != nil || len(due) == 0 {
			return err
		}
		if err := db.Write(ctx, what, run); err != nil {
			return err
		}
	}
}

func peopleWithBatch(t *store.Tx) ([]int32, error) {
	return store.List(t, store.ScanID, `SELECT u.id FROM episode_news n JOIN users u ON u.id = n.user_id
		WHERE u.news_at IS NULL OR u.news_at <= $2 OR u.news_at > $3
		GROUP BY u.id HAVING max(n.arrived_at) <= $1 OR min(n.arrived_at) <= $2 ORDER BY u.id`,
		sqldb.Time(t.Now.Add(-quietTime)), sqldb.Time(t.Now.Add(-interval)), sqldb.Time(t.Now.Add(interval))) // the clock may have been far ahead
}

func addNotice(t *store.Tx, user int32) error {
	files, err := store.List(t, store.ScanID, `SELECT file_id FROM episode_news WHERE user_id = $1 ORDER BY arrived_at, file_id LIMIT $2`, user, batchSize)
	if err != nil {
		return err
	}
	if _, err := t.Exec(`DELETE FROM episode_news WHERE user_id = $1`, user); err != nil {
		return err
	}
	if all, err := describe(t, user, files); err != nil || len(all) == 0 {
		return err
	}
	var chat int64
	if err := t.Row(`SELECT telegram_id FROM users WHERE id = $1`, user).Scan(&chat); err != nil {
		return err
	}
	if _, err := t.Exec(`UPDATE users SET news_at = $2 WHERE id = $1`, user, sqldb.Time(t.Now)); err != nil {
		return err
	}
	return t.AddNotice(chat, store.StoredReply{NewEpisodes: files})
}

// Describe returns what a person may be told now about the episodes of these files, ordered by title.
func (n News) Describe(ctx context.Context, user int32, files []int32) ([]works.News, error) {
	n.DB.CatchUp(ctx)
	return store.Read(ctx, n.DB, "describe new episodes", func(t *store.Tx) ([]works.News, error) {
		return describe(t, user, files)
	})
}

// getsNews is a condition for the user u.
const getsNews = `u.wants_news AND NOT u.is_profile AND ` + store.BotCanWrite

func describe(t *store.Tx, user int32, files []int32) (all []works.News, err error) {
	if people, err := t.AllowedUsers(getsNews); err != nil || !slices.Contains(people, user) {
		return nil, err
	}
	v, err := t.View(user)
	if err != nil {
		return nil, err
	}
	orders := map[int32][]int64{} // also of files in the trash, because another version may have replaced them
	if err := t.EachBareFile("f.id", files, func(f store.BareFile) { orders[f.Series] = append(orders[f.Series], f.Order) }); err != nil {
		return nil, err
	}
	seen, err := workstore.Seen(t, v, slices.Sorted(maps.Keys(orders)))
	slices.SortFunc(seen, func(a, b works.Work) int {
		return slices.Compare(store.TextSortKey(a.Title), store.TextSortKey(b.Title))
	})
	for _, series := range seen {
		unplayed, err := unplayedEpisodes(t, v, series.ID, orders[series.ID])
		if err != nil {
			return nil, err
		}
		if len(unplayed) == 0 {
			continue
		}
		first, err := t.File(user, unplayed[0].ID)
		if err != nil {
			return nil, err
		}
		episodes := episodeSet{}
		for _, f := range unplayed {
			episodes.add(span{f.Order, f.Episode, f.LastEpisode})
		}
		all = append(all, works.News{Title: series.Title, Episodes: len(episodes), First: first})
	}
	return all, err
}

// unplayedEpisodes returns a version of each episode at these places that the user sees, can play, and has not found yet.
func unplayedEpisodes(t *store.Tx, v *store.View, series int32, orders []int64) (files []store.Playable, err error) {
	t.ResetTimeout()
	episodes, err := workstore.Episodes(t, v, series)
	if err != nil {
		return nil, err
	}
	for _, e := range episodes {
		isPlayed := slices.ContainsFunc(e.Versions, func(f store.Playable) bool { return f.Completed || f.Position > 0 })
		if !isPlayed && slices.Contains(orders, e.Chosen.Order) {
			files = append(files, e.Chosen)
		}
	}
	m, err := t.LastingWhereabouts()
	if err != nil {
		return nil, err
	}
	where, err := t.WhereAre(m, store.PlayableIDs(files))
	return slices.DeleteFunc(files, func(f store.Playable) bool { return !where[f.ID].Plays() }), err
}

// Wanted reports whether a person wants announcements, which is the default.
func (n News) Wanted(ctx context.Context, user int32) (wanted bool, err error) {
	return store.Exists(ctx, n.DB, "read whether a person wants announcements", `SELECT 1 FROM users WHERE id = $1 AND wants_news`, user)
}

// SetWanted turns a person's announcements on or off. What arrives while they are off is never announced.
func (n News) SetWanted(ctx context.Context, user int32, wanted bool) error {
	return store.Exec(ctx, n.DB, "store whether a person wants announcements", `UPDATE users SET wants_news = $2 WHERE id = $1`, user, wanted)
}
