package liststore

import (
	"context"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/workstore"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
)

const (
	maxQueue     = 500    // files that Queue returns
	maxShuffled  = 10_000 // runs from which a shuffled queue is drawn; they come from random entries
	refsPerQuery = 200    // few enough for long series
)

// Queue returns the files that play for a list.
func (ls Lists) Queue(ctx context.Context, user, id int32, o lists.Order) (queue []teleplay.File, err error) {
	err = ls.read(ctx, "read what a list plays", user, func(t userTx) error {
		c, err := t.contents(id)
		if err != nil {
			return err
		}
		refs, enough := slices.Clone(c.refs[min(o.From, len(c.refs)):]), maxQueue
		shuffle(o, refs)
		if o.Shuffle != nil {
			enough = maxShuffled
		}
		runs, err := t.runs(refs, workstore.RunOptions{Resume: o.Shuffle == nil}, enough, plays)
		if err != nil {
			return err
		}
		shuffle(o, runs)
		ids := filesOf(runs, maxQueue)
		files, err := t.files(ids)
		queue = nil
		for _, id := range ids {
			if f := files[id]; f != nil {
				queue = append(queue, *f)
			}
		}
		return err
	})
	return queue, err
}

func shuffle[T any](o lists.Order, list []T) {
	if o.Shuffle != nil {
		o.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	}
}

// Kept is a list with the files that its keep covers.
type Kept struct {
	Stamp Stamp
	Name  string // "" = the user has no such list
	Files []int32
}

// ToKeep returns a user's list with up to limit files: of each work one version of all that plays.
func ToKeep(tx *store.Tx, user, id int32, limit int) (k Kept, err error) {
	err = withView(user, func(t userTx) error {
		if k.Stamp, err = t.stamp(id); err != nil {
			return err
		}
		c, err := t.contents(id)
		if err != nil {
			return err
		}
		runs, err := t.runs(c.refs, workstore.RunOptions{ForKeeping: true}, limit, func(teleplay.FileKind) bool { return true })
		k.Name, k.Files = c.name, filesOf(runs, limit)
		return err
	})(tx)
	if errors.Is(err, teleplay.ErrNotFound) {
		err = nil
	}
	return k, err
}

// runs returns the runs of works and of wanted files, until it has enough; see workstore.Runs.
func (t userTx) runs(refs []lists.Ref, o workstore.RunOptions, enough int, wanted func(teleplay.FileKind) bool) (all []workstore.Run, err error) {
	for some := range slices.Chunk(refs, refsPerQuery) {
		workIDs, _ := idsOf(some)
		ofWorks, err := workstore.Runs(t.Tx, t.view, workIDs, o)
		if err != nil {
			return nil, err
		}
		files, err := t.seen(slices.DeleteFunc(slices.Clone(some), func(ref lists.Ref) bool { return ref.Work != 0 }))
		if err != nil {
			return nil, err
		}
		for _, ref := range some {
			all = append(all, ofWorks[ref.Work]...)
			if f, ok := files[ref]; ok && wanted(f.kind) {
				all = append(all, workstore.Run{f.ID})
			}
		}
		if len(all) >= enough {
			break
		}
		t.ResetTimeout()
	}
	return all, nil
}

// filesOf returns the first files of some runs, each only once.
func filesOf(runs []workstore.Run, limit int) (ids []int32) {
	listed := map[int32]bool{}
	for _, id := range slices.Concat(runs...) {
		if !listed[id] && len(ids) < limit {
			ids, listed[id] = append(ids, id), true
		}
	}
	return ids
}
