package store

import (
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// maxMemberEvents is for how many files or folders of one change a member gets an event each. For more,
// the member gets the event "changed" for each shared folder that contains some of them. Otherwise the
// change would keep other writes waiting for the number of files times the number of members.
const maxMemberEvents = 200

// Announce stores events about files or folders for their owner, and for each member who sees them.
// The parameter kind is "file" or "folder".
func (t *Tx) Announce(owner int32, kind, action string, ids ...int32) error {
	people, err := t.recipients(owner, kind, ids)
	if err != nil {
		return err
	}
	return t.addEventsFor(people, kind, action)
}

// announceChange calls change, which may alter who sees these files or folders. They belong to the
// user from before the change, and to the user to after it. Each person gets the event "added",
// "changed" or "removed", depending on what the person saw before and sees afterwards.
func (t *Tx) announceChange(from, to int32, kind string, ids []int32, change func() error) error {
	if len(ids) == 0 {
		return nil
	}
	ids = slices.Sorted(slices.Values(ids))
	before, err := t.recipients(from, kind, ids)
	if err != nil {
		return err
	}
	if err := change(); err != nil {
		return err
	}
	after, err := t.recipients(to, kind, ids)
	if err != nil {
		return err
	}
	after[from] = ids // a member who gives something to the owner of a shared folder still sees it
	removed, added, changed := map[int32][]int32{}, map[int32][]int32{}, map[int32][]int32{}
	for user, saw := range before {
		removed[user] = Without(saw, after[user])
	}
	for user, sees := range after {
		added[user] = Without(sees, before[user])
		changed[user] = Without(sees, added[user])
	}
	if err := t.addEventsFor(removed, kind, "removed"); err != nil {
		return err
	}
	if err := t.addEventsFor(added, kind, "added"); err != nil {
		return err
	}
	return t.addEventsFor(changed, kind, "changed")
}

func (t *Tx) addEventsFor(people map[int32][]int32, kind, action string) error {
	for _, user := range slices.Sorted(maps.Keys(people)) {
		if err := t.AddEvents(user, kind, action, people[user]...); err != nil {
			return err
		}
		t.ResetTimeout()
	}
	return nil
}

// recipients returns who gets an event for which of these files or folders. For more than maxMemberEvents,
// that is only the owner, and recipients itself stores the events of the members.
func (t *Tx) recipients(owner int32, kind string, ids []int32) (map[int32][]int32, error) {
	if len(ids) <= maxMemberEvents {
		return t.audience(owner, kind, ids)
	}
	var shared []int32
	for batch := range slices.Chunk(ids, BatchSize) {
		found, err := List(t, ScanID, t.foldersAbove(kind, "0")+`SELECT s.folder_id FROM above a
			JOIN shares s ON s.folder_id = a.folder WHERE s.user_id = $1`, owner, sqldb.JSONList(batch...))
		if err != nil {
			return nil, err
		}
		shared = append(shared, found...)
		t.ResetTimeout()
	}
	members, err := t.audience(owner, "folder", slices.Compact(slices.Sorted(slices.Values(shared))))
	if err != nil {
		return nil, err
	}
	delete(members, owner)
	return map[int32][]int32{owner: ids}, t.addEventsFor(members, "folder", "changed")
}

// foldersAbove returns the start of a query with the table above. For each file or folder in the list $2,
// this table has the SQL expression item with each folder above it. A folder also counts as above itself.
func (t *Tx) foldersAbove(kind, item string) string {
	start := `folder_id FROM files`
	if kind == "folder" {
		start = `id FROM folders`
	}
	return `WITH RECURSIVE above (item, folder) AS (SELECT ` + item + `, ` + start + ` WHERE ` + t.DB.Dialect.InList("id", "$2") + `
		UNION SELECT a.item, d.parent_id FROM above a JOIN folders d ON d.id = a.folder) `
}

// audience returns, for the owner and for each member, which of these files or folders the person
// sees, or would see if they were not in the trash. If ids is in ascending order, so is each list. The
// result only decides who gets an event: apps read the object of the event through a view.
func (t *Tx) audience(owner int32, kind string, ids []int32) (map[int32][]int32, error) {
	people := map[int32][]int32{owner: ids}
	if len(ids) == 0 {
		return people, nil
	}
	if shares, err := t.Exists(`SELECT 1 FROM shares WHERE user_id = $1 LIMIT 1`, owner); err != nil || !shares {
		return people, err
	}
	for batch := range slices.Chunk(ids, BatchSize) {
		pairs, err := List(t, func(s Scanner) (pair [2]int32, err error) {
			err = s.Scan(&pair[0], &pair[1])
			return pair, err
		}, t.foldersAbove(kind, "id")+`SELECT DISTINCT u.id, a.item FROM above a
			JOIN shares s ON s.folder_id = a.folder JOIN users u ON u.id = coalesce(s.member_id, u.id)
			WHERE u.id <> $1 AND NOT u.is_profile AND NOT EXISTS (SELECT 1 FROM left_shares l
			WHERE l.folder_id = s.folder_id AND l.user_id = u.id) ORDER BY 2`, owner, sqldb.JSONList(batch...))
		if err != nil {
			return nil, err
		}
		for _, pair := range pairs {
			people[pair[0]] = append(people[pair[0]], pair[1])
		}
		t.ResetTimeout()
	}
	return people, nil
}
