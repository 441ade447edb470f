package backups

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// Each kind of access has a name that is the same in all states of a library. Ids are not, because a restore renews them.
const (
	linkAccess     = `'link ' || hex(token_hash)`
	passwordAccess = `'password ' || hex(hash)`
	shareAccess    = `'share ' || folder_id || ' ' || coalesce(member_id, 0)`
	sharedWithAll  = `'share ' || folder_id || ' 0'`
	childAccess    = `'child ' || folder_id || ' ' || profile_id`
	channelAccess  = `'channel ' || id` // of the attachment
	allAccess      = `SELECT ` + linkAccess + ` AS name FROM links UNION SELECT ` + passwordAccess + ` FROM app_passwords WHERE revoked_at IS NULL
		UNION SELECT ` + shareAccess + ` FROM shares UNION SELECT ` + childAccess + ` FROM profile_folders
		UNION SELECT ` + channelAccess + ` FROM attached_channels WHERE NOT detached`
)

// followedChannels selects the channels whose posts a library has had as files. If it lacks their attachment, somebody has ended that. The
// earlier storage channels are not among them: a move ends their attachment too, but takes their files along.
const followedChannels = `SELECT channel FROM post_addresses WHERE attached
	EXCEPT SELECT channel FROM (SELECT channel FROM bound_to UNION SELECT channel FROM later_channels) WHERE channel <> ` + store.CurrentChannel

// laterTables are the temporary tables with the rows of the later library, and the queries for these.
var laterTables = map[string]string{
	"later_access":   allAccess + ` UNION SELECT name FROM lost_access`,
	"later_followed": followedChannels,
	"later_links":    `SELECT token_hash AS link, password_hash AS password, expires_at AS until, with_location AS location FROM links`,
	"later_adders":   `SELECT name FROM lost_access EXCEPT SELECT ` + shareAccess + ` FROM shares UNION SELECT ` + shareAccess + ` FROM shares WHERE can_add`,
	"later_profiles": `SELECT id AS profile, max_age AS age FROM profiles`,
	"later_children": `SELECT folder_id, profile_id FROM profile_folders`,
	"later_ages":     `SELECT id AS file, min_age AS age FROM files WHERE min_age IS NOT NULL`,
	"later_closed": `SELECT id AS file, age_basis AS basis, unapproved AS doubtful, ` + hasLostItsRating + ` AS lost
		FROM files WHERE deleted_at IS NULL AND (age_basis = '' OR unapproved)`,
	"later_users":    `SELECT telegram_id AS person, pin_hash AS pin, standing FROM users`,
	"later_requests": `SELECT * FROM join_requests`,
	"later_removed":  `SELECT * FROM removed_nodes`,
	"later_admitted": `SELECT * FROM admitted_nodes`,
	"later_restored": `SELECT name FROM restored_access`,
	"later_exposed":  `SELECT * FROM exposed_secrets`,
}

const (
	folderName = `(SELECT quote(d.name) FROM folders d WHERE d.id = folder_id)`
	linkText   = `'the public link to ' || coalesce((SELECT quote(f.file_name) FROM files f WHERE f.id = file_id), ` + folderName + `)`
	shareText  = `'the share of ' || ` + folderName + ` || ' with ' || coalesce((SELECT u.first_name FROM users u WHERE u.id = member_id), 'everybody')`
)

// endings take away what the later library does not allow. Each returns a line for each change that people must know. $1 is the time.
var endings = []string{
	`DELETE FROM links WHERE expires_at > $1 AND ` + linkAccess + ` NOT IN later_access RETURNING ` + linkText,
	`UPDATE links SET password_hash = coalesce(nullif(password, ''), password_hash), expires_at = min(expires_at, until),
		with_location = with_location AND location
		FROM later_links WHERE link = token_hash AND (password NOT IN ('', password_hash) OR until < expires_at OR with_location > location)
		RETURNING 'the earlier settings of ' || ` + linkText,
	`UPDATE app_passwords SET revoked_at = $1 WHERE revoked_at IS NULL AND ` + passwordAccess + ` NOT IN later_access
		RETURNING 'the app password ' || quote(name)`,
	`DELETE FROM shares WHERE ` + shareAccess + ` NOT IN later_access AND ` + sharedWithAll + ` NOT IN later_access RETURNING ` + shareText,
	`UPDATE shares SET can_add = false WHERE can_add AND ` + shareAccess + ` NOT IN later_adders AND ` + sharedWithAll + ` NOT IN later_adders
		RETURNING 'adding files to ' || ` + shareText,
	`DELETE FROM left_shares WHERE NOT EXISTS (SELECT 1 FROM shares s
		WHERE s.folder_id = left_shares.folder_id AND coalesce(s.member_id, left_shares.user_id) = left_shares.user_id)`,
	`DELETE FROM profile_folders WHERE profile_id IN (SELECT profile FROM later_profiles) AND ` + childAccess + ` NOT IN later_access
		RETURNING 'the folder ' || coalesce(` + folderName + `, 'that is gone') || ' for ' || (SELECT p.name FROM profiles p WHERE p.id = profile_id)`,
	// Without a folder, the profile might be an adult's.
	`INSERT INTO profile_folders (folder_id, profile_id) SELECT folder_id, profile_id FROM later_children
		WHERE profile_id IN (SELECT id FROM profiles EXCEPT SELECT profile_id FROM profile_folders)`,
	`UPDATE profiles SET max_age = age FROM later_profiles WHERE profile = id AND age IS NOT max_age RETURNING 'the earlier age limit of ' || name`,
	`UPDATE files SET min_age = age FROM later_ages
		WHERE file = id AND EXISTS (SELECT 1 FROM profiles WHERE max_age >= coalesce(min_age, 0) AND max_age < age)
		RETURNING 'the lower age of ' || quote(file_name)`,
	`UPDATE files SET age_basis = '', rating_withheld = lost FROM later_closed WHERE file = id AND basis = '' AND ` + store.OpensToChild + `
		RETURNING 'the approval of ' || quote(file_name) || ' for children'`,
	`UPDATE files SET unapproved = true FROM later_closed WHERE file = id AND doubtful`,
	`UPDATE attached_channels SET detached = true WHERE NOT detached AND ` + channelAccess + ` NOT IN later_access AND channel IN later_followed
		RETURNING 'the attached channel ' || quote(title)`,
	`UPDATE users SET pin_hash = pin FROM later_users WHERE person = telegram_id AND pin NOT IN ('', pin_hash)`,
	`DELETE FROM join_requests WHERE state = 'allowed' AND (telegram_id IN (SELECT telegram_id FROM later_requests WHERE state = 'refused')
		OR telegram_id IN (SELECT person FROM later_users WHERE standing = 'unlisted' EXCEPT SELECT telegram_id FROM later_requests))
		RETURNING 'the access of ' || coalesce(nullif(first_name, ''), telegram_id)`,
	`REPLACE INTO join_requests SELECT * FROM later_requests WHERE state = 'refused'`,
	`INSERT OR IGNORE INTO removed_nodes SELECT * FROM later_removed RETURNING 'the access of the machine ' || node`,
	`INSERT OR IGNORE INTO admitted_nodes SELECT * FROM later_admitted`,
	`INSERT OR IGNORE INTO exposed_secrets SELECT * FROM later_exposed`,
}

// notingLosses follow the endings in an earlier state of the library.
var notingLosses = []string{
	`DELETE FROM lost_access`,
	`INSERT INTO lost_access SELECT name FROM later_access EXCEPT SELECT name FROM (` + allAccess + `)`,
}

// sparing comes before the endings in a library that has changed beside the later one. It keeps what that has never had, and its own secrets.
var sparing = []string{
	`INSERT INTO later_access SELECT name FROM (` + allAccess + `) EXCEPT SELECT name FROM later_restored`,
	`INSERT INTO later_adders SELECT name FROM (` + allAccess + `) EXCEPT SELECT name FROM later_restored`,
	`UPDATE later_profiles SET age = (SELECT coalesce(min(age, max_age), max_age, age) FROM profiles WHERE id = profile)`,
	`UPDATE later_users SET pin = '' WHERE person IN (SELECT telegram_id FROM users WHERE pin_hash <> '')`,
	`UPDATE later_links SET password = '' WHERE link IN (SELECT token_hash FROM links WHERE password_hash <> '')`,
}

// NoteRestoredAccess stores for KeepEndedSinceRestore which access a library from OpenCopy begins with.
func (bs Backups) NoteRestoredAccess(ctx context.Context) error {
	return store.Exec(ctx, bs.DB, "note the restored access", `INSERT OR IGNORE INTO restored_access `+allAccess)
}

// KeepEndedSinceRestore is KeepAccessEnded for the library of a former leader, and a later generation. Both may have changed
// since that was restored, so it takes only what people have ended there.
func (bs Backups) KeepEndedSinceRestore(ctx context.Context, later *store.DB) ([]string, error) {
	return bs.endAccess(ctx, later, true, slices.Concat(sparing, endings))
}

// KeepAccessEnded takes the access from a restored library that a later state of it lacks, and describes what it has taken.
// Both must come from OpenCopy. It does nothing if other is a new library in the same channel, or no later state: each end
// of access is an urgent change, and their number needs no clock.
func (bs Backups) KeepAccessEnded(ctx context.Context, other *store.DB) ([]string, error) {
	return bs.endAccess(ctx, other, false, slices.Concat(endings, notingLosses))
}

// endAccess runs statements that use laterTables. isLater says that other counts whatever its number of urgent changes is.
func (bs Backups) endAccess(ctx context.Context, other *store.DB, isLater bool, statements []string) (ended []string, err error) {
	err = bs.withOther(ctx, "keep access ended", OtherCatalog{DB: other}, func(from, to *store.Tx) error {
		var changes int64
		var person string // the ids of users are random, so no other library has this one
		const people = `SELECT id || ' ' || created_at FROM users WHERE NOT is_profile`
		if err := to.Row(`SELECT coalesce((` + people + ` ORDER BY created_at), '')`).Scan(&person); err != nil {
			return err
		}
		if err := from.Row(`SELECT coalesce(max(urgent_changes), 0) FROM backups WHERE $1 IN (`+people+`)`, person).Scan(&changes); err != nil {
			return err
		}
		n, err := to.Exec(`UPDATE backups SET urgent_changes = $1 WHERE urgent_changes < $1`, changes)
		if err != nil || changes == 0 || (n == 0 && !isLater) {
			return err
		}
		for table, query := range laterTables {
			if _, err := to.Exec(`DROP TABLE IF EXISTS ` + table + `; CREATE TEMP TABLE ` + table + ` AS SELECT * FROM (` + query + `) LIMIT 0`); err != nil {
				return err
			}
			if err := (rowCopier{from.Tx, to.Tx, 1, to.ResetTimeout}).copy(ctx, table, query); err != nil {
				return err
			}
		}
		for _, statement := range statements {
			lines, err := store.List(to, store.ScanText, statement, sqldb.Time(to.Now))
			if err != nil {
				return err
			}
			ended = append(ended, lines...)
		}
		return nil
	})
	return ended, err
}
