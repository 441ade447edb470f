package refusal

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/config/system"
)

// lostAfter is how long all bots must have been refused until the channel counts as lost.
const lostAfter = 10 * time.Minute

// recordFile is in the leader's data directory while the storage channel refuses the bots.
const recordFile = "refused.json"

// Record says for how long a channel has refused all bots. The zero value means that it does not.
type Record struct {
	Channel int64         `json:"channel"`
	Since   time.Time     `json:"since"`  // by Telegram's clock
	Silent  time.Duration `json:"silent"` // the time since then in which a bot got no answer
	Lost    bool          `json:"lost"`
	Told    bool          `json:"told"` // whether the administrators have got their message
	Loss    attach.Loss   `json:"loss,omitzero"`
}

// Load returns the record of a channel from a data directory. Without a readable one, the ten minutes begin again.
func Load(dir string, channel int64) (r Record) {
	b, err := os.ReadFile(filepath.Join(dir, recordFile))
	if err != nil || json.Unmarshal(b, &r) != nil || r.Channel != channel {
		return Record{}
	}
	return r
}

// IsLostAt reports whether the channel counts as lost if it refuses all bots at this time.
func (r Record) IsLostAt(now time.Time) bool {
	return r.Lost || (!r.Since.IsZero() && now.Sub(r.Since)-r.Silent >= lostAfter)
}

func (r Record) save(dir string) error {
	name := filepath.Join(dir, recordFile)
	if r.Since.IsZero() {
		if err := system.Remove(name); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	b, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return atomicfile.Write(name, b)
}
