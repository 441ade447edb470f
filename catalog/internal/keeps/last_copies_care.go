package keeps

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// maxGivenKeeps caps the keeps that TelePlay adds for last copies, so that people can still add their own.
// Further last copies stay on the disks too, and get their keeps later.
const maxGivenKeeps = maxKeeps / 2

// care is what is to be done for the last copies.
type care struct {
	found     []int32                   // files that Telegram has again
	keptAgain []int32                   // released files that a keep covers again
	rescue    []int32                   // see gate.needsRescue
	keep      []teleplay.File           // kept files that no keep covers any more
	tell      map[int32][]teleplay.File // by their owners
}

func (c care) isDue() bool {
	return len(c.found)+len(c.keptAgain)+len(c.rescue)+len(c.keep)+len(c.tell) > 0
}

// CareForLastCopies gives an owner a keep for each kept last copy that has lost its own, whatever the cause was, and tells
// them. It also lets the nodes keep the cached files of a lost attached channel. It returns at how many files it has looked.
func (k Keeps) CareForLastCopies(ctx context.Context) (looked int, err error) {
	var c care
	work := atGate(func(g gate) error {
		files, err := g.candidates()
		if looked = len(files); err != nil || looked == 0 {
			return err
		}
		if c, err = g.planCare(files); err != nil || !g.t.Writes {
			return err
		}
		return c.store(g.t)
	})
	const what = "take care of last copies"
	if err := k.DB.Read(ctx, what, work); err != nil || !c.isDue() {
		return looked, err
	}
	k.DB.CatchUp(ctx) // the keep of a series covers only files that are grouped
	err = k.DB.Write(ctx, what, work)
	return looked, err
}

func (g gate) planCare(files []judgedFile) (c care, err error) {
	keeps, err := everybodysKeeps(g.t)
	if err != nil {
		return c, err
	}
	owners, err := g.t.AllowedUsers(`telegram_id > 0`)
	covered, count := coveredBy(keeps), map[int32]int{}
	for _, k := range keeps {
		count[k.User.ID]++
	}
	c.tell = map[int32][]teleplay.File{}
	for _, f := range files {
		switch isCovered := covered.Has(f.File); {
		case f.where.Reach == whereabouts.InTelegram && (f.told || f.rescued):
			c.found = append(c.found, f.ID)
		case f.released && isCovered:
			c.keptAgain = append(c.keptAgain, f.ID)
		case f.released, !f.where.IsLastCopy(), !f.Deleted.IsZero():
		case g.t.DB.Disks.CopyOf(f.File) != whereabouts.Kept:
			if g.needsRescue(f) && !f.rescued && !f.told {
				c.rescue = append(c.rescue, f.ID)
			}
		case f.rescued && f.Missing.IsZero(), f.waiting, !slices.Contains(owners, f.User):
		default:
			if !isCovered && count[f.User] < maxGivenKeeps {
				c.keep = append(c.keep, f.File)
				count[f.User]++
			}
			// A lost channel and a missing stored file have their own notices.
			if !f.told && (!isCovered || (f.Address.Attached && !f.Missing.IsZero())) {
				c.tell[f.User] = append(c.tell[f.User], f.File)
			}
		}
	}
	return c, err
}

func (c care) store(t *store.Tx) error {
	if _, err := t.Exec(`DELETE FROM last_copies WHERE `+t.DB.Dialect.InList("file_id", "$1"), sqldb.JSONList(c.found...)); err != nil {
		return err
	}
	if err := setReleased(t, c.keptAgain, time.Time{}); err != nil {
		return err
	}
	if err := noteLastCopies(t, c.rescue, false); err != nil {
		return err
	}
	for _, f := range c.keep {
		k := activeKeep{Keep: athome.Keep{User: teleplay.User{ID: f.User}, Kind: athome.File, Target: athome.Target{File: f.ID}}, ids: []int32{f.ID}}
		if err := k.insert(t); err != nil {
			return err
		}
		t.ResetTimeout()
	}
	for _, owner := range slices.Sorted(maps.Keys(c.tell)) {
		if err := tellOwner(t, owner, c.tell[owner]); err != nil {
			return err
		}
	}
	return nil
}

func noteLastCopies(t *store.Tx, ids []int32, told bool) error {
	return t.NoteUrgentIf(t.Exec(`INSERT INTO last_copies (file_id, told) SELECT id, $2 FROM files WHERE `+t.DB.Dialect.InList("id", "$1")+`
		ON CONFLICT (file_id) DO UPDATE SET told = excluded.told`, sqldb.JSONList(ids...), told))
}

func tellOwner(t *store.Tx, owner int32, files []teleplay.File) error {
	if err := noteLastCopies(t, teleplay.FileIDs(files), true); err != nil {
		return err
	}
	var chat int64
	err := t.Row(`SELECT coalesce(max(u.telegram_id), 0) FROM users u WHERE u.id = $1 AND `+store.BotCanWrite, owner).Scan(&chat)
	if err != nil || chat == 0 {
		return err
	}
	return t.NotifyViewer(chat, func(l *texts.Language) teleplay.Outgoing {
		return teleplay.Outgoing{Text: athome.LastCopiesNotice(l, files)}
	})
}
