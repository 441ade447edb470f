package backups

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// insert adds f, which is the other catalog's file source or a piece of it.
func (c *carrier) insert(source, f teleplay.File) (err error) {
	if ok, err := c.addAddresses(f.Posts()); err != nil || !ok {
		return err
	}
	folder := source.Folder
	if !source.Deleted.IsZero() { // its folder may be in the trash too
		folder = 0
	}
	if f.User, f.Folder, err = c.place(source.User, folder); err != nil {
		return err
	}
	if f.ID == 0 || c.restored.byID[f.ID].ID != 0 {
		if f.ID, err = c.to.NewID("files"); err != nil {
			return err
		}
	}
	u := teleplay.Upload{Document: f.Document}
	if err := c.from.Row(`SELECT reads_as FROM files WHERE id = $1`, source.ID).Scan(&u.ReadsAs); err != nil {
		return err
	}
	if added, err := c.to.InsertFile(f, u); err != nil || !added {
		return err
	}
	c.restored.add(f)
	c.added++
	if err := c.markLost(source, f); err != nil {
		return err
	}
	if err := c.copyMarks(source.ID, f); err != nil {
		return err
	}
	if err := c.to.Announce(f.User, "file", "added", f.ID); err != nil || source.Deleted.IsZero() {
		return err
	}
	return c.to.TrashFileAt(f.User, f.ID, source.Deleted)
}

// copyMarks gives a new file what hides its source from children, and what decides about its last copy.
func (c *carrier) copyMarks(source int32, f teleplay.File) error {
	var hash, age any
	var inherited, unapproved, wasAttached, released bool
	if err := c.from.Row(`SELECT CASE WHEN file_size = $2 THEN content_hash END, min_age, age_inherited, unapproved, was_attached,
		coalesce(released_missing_at = missing_at, false) FROM files WHERE id = $1`, source, f.Size).
		Scan(&hash, &age, &inherited, &unapproved, &wasAttached, &released); err != nil {
		return err
	}
	if _, err := c.to.Exec(`UPDATE files SET content_hash = $2, min_age = $3, age_inherited = $4, unapproved = $5, was_attached = $6,
		released_missing_at = CASE WHEN $7 THEN missing_at END WHERE id = $1`, f.ID, hash, age, inherited, unapproved, wasAttached, released); err != nil {
		return err
	}
	posted := fmt.Sprintf(`SELECT %d AS file_id, details, min_age FROM post_details WHERE file_id = %d`, f.ID, source)
	if err := c.copyRows("post_details", posted); err != nil {
		return err
	}
	return c.copyRows("last_copies", fmt.Sprintf(`SELECT %d AS file_id, told FROM last_copies WHERE file_id = %d`, f.ID, source))
}

// place returns the user and the folder that stand for those of the other catalog.
func (c *carrier) place(otherUser, otherFolder int32) (user, folder int32, err error) {
	u, err := store.ScanUser(c.from.Row(store.SelectUser+`WHERE id = $1`, otherUser))
	if err != nil {
		return 0, 0, err
	}
	user, err = userOf(c.to, teleplay.Person{ID: u.TelegramID, Username: u.Username, FirstName: u.FirstName, LastName: u.LastName})
	if err != nil {
		return 0, 0, err
	}
	path, err := c.from.FolderPath(otherUser, otherFolder)
	if err != nil {
		return 0, 0, err
	}
	shared, err := c.from.IsOpen(otherUser, otherFolder)
	if err == nil {
		folder, err = recoverPath(c.to, user, path, shared)
	}
	return user, folder, err
}

// addAddresses returns false if the restored library has given one of these posts another key, or its number to another post.
func (c *carrier) addAddresses(segments []teleplay.Segment) (bool, error) {
	for _, s := range segments {
		a := s.Address
		if a.IsZero() {
			continue
		}
		if _, err := c.to.Exec(`INSERT INTO post_addresses (number, tag, channel, message, document, attached)
			VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT DO NOTHING`, s.Message, int32(a.Tag), a.Channel, a.Message, s.Document, a.Attached); err != nil {
			return false, err
		}
		if ok, err := c.to.Exists(`SELECT 1 FROM post_addresses WHERE number = $1 AND tag = $2`, s.Message, int32(a.Tag)); err != nil || !ok {
			return false, err
		}
	}
	return true, nil
}

// markLost marks a new file as missing. A restore reads no attached channel, so there the next scan decides.
func (c *carrier) markLost(source, f teleplay.File) error {
	if f.Address.Attached {
		if err := c.attach(f); err != nil {
			return err
		}
		if err := c.markReplaced(f); err != nil || source.Missing.IsZero() {
			return err
		}
	}
	return markMissing(c.to, teleplay.PostNumbers(f.Posts()))
}

// markReplaced is for a post that has had several documents. It marks the files of the earlier ones as missing,
// because no scan can do that if the channel is lost.
func (c *carrier) markReplaced(f teleplay.File) error {
	var replaced []int32
	for _, s := range f.Posts() {
		numbers, err := store.List(c.to, store.ScanID, `SELECT number FROM post_addresses WHERE channel = $1 AND message = $2 AND attached`,
			s.Address.Channel, s.Address.Message)
		if err != nil {
			return err
		}
		for _, number := range numbers {
			switch holder := c.restored.byID[c.restored.byPost[number]]; {
			case holder.ID == f.ID, !c.restored.hasPost(number):
			case c.other.hasPost(number), holder.Updated.After(f.Updated): // a post can be edited back
				replaced = append(replaced, s.Message)
			default:
				replaced = append(replaced, number)
			}
		}
	}
	return markMissing(c.to, replaced)
}

// attach makes a new file one of its attached channel, as it is in the other catalog.
func (c *carrier) attach(f teleplay.File) error {
	channel, storage := f.Address.Channel, c.restored.storage
	if err := c.copyLacking("detached_channels", fmt.Sprint(`channel = `, channel), `true`); err != nil {
		return err
	}
	const followed = `SELECT 1 FROM attached_channels WHERE channel = $1 AND NOT detached AND folder_id IS NOT NULL`
	if ok, err := c.from.Exists(followed, channel); err != nil || !ok || (storage.Has(channel) && channel != storage.Current()) {
		return err
	}
	if err := c.addChannel(channel); err != nil {
		return err
	}
	for _, s := range f.Posts() {
		post := fmt.Sprintf(`channel = %d AND message = %d`, channel, s.Address.Message)
		if err := c.copyLacking("attached_posts", post, fmt.Sprint(`number = `, s.Message)); err != nil {
			return err
		}
	}
	return nil
}

// addChannel attaches a channel that only the other catalog has. It keeps its refusal, and a new scan brings its other files.
func (c *carrier) addChannel(channel int64) error {
	if known, err := c.to.Exists(`SELECT 1 FROM attached_channels WHERE channel = $1`, channel); err != nil || known {
		return err
	}
	var user, owner, folder int32
	err := c.from.Row(`SELECT c.user_id, d.user_id, d.id FROM attached_channels c JOIN folders d ON d.id = c.folder_id WHERE channel = $1`, channel).
		Scan(&user, &owner, &folder)
	if err != nil {
		return err
	}
	if user, _, err = c.place(user, 0); err != nil {
		return err
	}
	if _, folder, err = c.place(owner, folder); err != nil {
		return err
	}
	id, err := c.to.NewID("attached_channels")
	if err != nil {
		return err
	}
	columns, err := columnsOf(c.from.Ctx, c.from.Tx, "attached_channels")
	if err != nil {
		return err
	}
	changed := map[string]any{
		"id": id, "user_id": user, "folder_id": fmt.Sprintf("nullif(%d, 0)", folder), "pts": 0, "scan": "scan + 1", "scanned": 0, "scan_end": 0,
	}
	values := make([]string, len(columns))
	for i, column := range columns {
		values[i] = Quoted(column.Name())
		if value, ok := changed[column.Name()]; ok {
			values[i] = fmt.Sprint(value, " AS ", values[i])
		}
	}
	return c.copyRows("attached_channels", fmt.Sprintf(`SELECT %s FROM attached_channels WHERE channel = %d`, strings.Join(values, ", "), channel))
}

// copyLacking copies the row with a key if it meets a condition, unless the restored library has one with that key.
func (c *carrier) copyLacking(table, key, condition string) error {
	from := ` FROM ` + table + ` WHERE ` + key
	if known, err := c.to.Exists(`SELECT 1` + from); err != nil || known {
		return err
	}
	return c.copyRows(table, `SELECT *`+from+` AND `+condition)
}

func (c *carrier) copyRows(table, query string) error {
	return rowCopier{from: c.from.Tx, to: c.to.Tx, rowsPerInsert: 1}.copy(c.to.Ctx, table, query)
}

// CarryKeeps keeps for their owners the files that only the other catalog keeps, unless Telegram is known to have them.
// kept has the ids of the files that this library keeps.
func (bs Backups) CarryKeeps(ctx context.Context, other OtherCatalog, kept map[int32]bool) error {
	return bs.withOther(ctx, "keep the last copies at home", other, func(from, to *store.Tx) error {
		var numbers []int32
		err := from.EachBareFile("f.id", slices.Sorted(maps.Keys(other.Kept)), func(f store.BareFile) {
			numbers = append(numbers, teleplay.PostNumbers(f.Posts())...)
		})
		if err != nil {
			return err
		}
		var files []teleplay.File
		err = to.EachBareFile("f.channel_message_id", numbers, func(f store.BareFile) {
			if !kept[f.ID] && (f.Address.Attached || !f.Missing.IsZero()) {
				files = append(files, f.File)
			}
		})
		for i := 0; i < len(files) && err == nil; i++ {
			from.ResetTimeout()
			to.ResetTimeout()
			err = keepFile(from, to, files[i])
		}
		return err
	})
}

// maxCarriedKeeps caps the keeps that a restore carries over, so that people can still add their own. A last copy stays on the disks also without a keep.
const maxCarriedKeeps = 500

// keepFile adds a keep for a file, or for a folder above it that the other catalog keeps.
func keepFile(from, to *store.Tx, f teleplay.File) error {
	path, err := to.FolderPath(f.User, f.Folder)
	if err != nil {
		return err
	}
	file, folder := f.ID, int32(0)
	for _, above := range path {
		if isKept, err := from.Exists(`SELECT 1 FROM keeps WHERE folder_id = $1`, above.ID); err != nil {
			return err
		} else if isKept {
			file, folder = 0, above.ID
			break
		}
	}
	if _, err := to.Exec(`UPDATE files SET released_missing_at = NULL WHERE id = $1`, f.ID); err != nil {
		return err
	}
	const needless = `SELECT 1 FROM keeps WHERE user_id = $1 AND season >= 0 GROUP BY user_id
		HAVING count(*) >= $4 OR count(*) FILTER (WHERE file_id = $2 OR folder_id = $3) > 0`
	if skip, err := to.Exists(needless, f.User, file, folder, maxCarriedKeeps); err != nil || skip {
		return err
	}
	var site string
	const oneSite = `SELECT CASE WHEN min(site) = max(site) THEN min(site) ELSE '' END FROM keeps
		WHERE folder_id = $1 OR file_id IN (SELECT id FROM files WHERE channel_message_id = $2)`
	if err := from.Row(oneSite, folder, f.Message).Scan(&site); err != nil {
		return err
	}
	id, err := to.NewID("keeps")
	if err == nil {
		_, err = to.Exec(`INSERT INTO keeps (id, user_id, file_id, folder_id, series, season, site, position)
			VALUES ($1, $2, $3, $4, '', 0, $5, (SELECT coalesce(max(position), 0) + 1 FROM keeps))`,
			id, f.User, sqldb.NullID(file), sqldb.NullID(folder), site)
	}
	return err
}
