package oldimport

import (
	"cmp"
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Complete adds what Telegram knows about an imported file: the date of its message, its size and
// its media details. It does nothing if the date is already known.
func (im Importer) Complete(ctx context.Context, user, file int32, m teleplay.Media, date time.Time) (f teleplay.File, err error) {
	err = im.DB.Write(ctx, "add details from Telegram to an imported file", func(t *store.Tx) error {
		if f, err = t.OwnFile(user, file); err != nil || !f.Date.IsZero() {
			return err
		}
		if f.Size != m.Size {
			if err := t.RepeatTasks(file); err != nil {
				return err
			}
		}
		f.Date, f.Size, f.Document = date.UTC(), m.Size, m.Document
		if f.Placeholder == nil {
			f.Placeholder = m.Placeholder
		}
		f.Duration = cmp.Or(f.Duration, m.Duration)
		if f.Width == 0 || f.Height == 0 {
			f.Width, f.Height = m.Width, m.Height
		}
		f = store.SanitizeFile(f)
		if _, err := t.Exec(`UPDATE files SET document_id = $3, dc = $4, message_date = $5,
			file_size = $6, placeholder = $7, duration = $8, width = $9, height = $10
			WHERE user_id = $1 AND id = $2`,
			user, file, sqldb.NullIfZero(m.Document), sqldb.NullIfZero(m.DC), sqldb.Time(f.Date),
			f.Size, f.Placeholder, f.Duration, f.Width, f.Height); err != nil {
			return err
		}
		if err := t.NoteDuplicate(user, m.Document); err != nil {
			return err
		}
		if m.Thumb || f.Kind == teleplay.Image {
			if err := t.RequestThumb(file); err != nil {
				return err
			}
		}
		return t.Announce(user, "file", "changed", file)
	})
	return f, err
}
