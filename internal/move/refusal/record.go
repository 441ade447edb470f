package refusal

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/atomicfile"
)

// lostAfter is how long all bots must have been refused until the channel counts as lost.
const lostAfter = 10 * time.Minute

// These texts are for administrators.
const (
	Problem  = "Telegram has refused all bots in the storage channel for ten minutes or more."
	Remedies = "Either the bot was removed from the channel, or the channel was deleted: Telegram gives the same error for both. " +
		"If the channel still exists, add the bot to it again as an administrator. " +
		"If it is gone, create a new channel and move the library there, on the Server page or with the command teleplay move."
	Alarm = Problem + " " + Remedies + " Files that are wholly at home still play, and stay on the disks."
)

// recordFile is in the leader's data directory while the storage channel refuses the bots.
const recordFile = "refused.json"

// Record says for how long a channel has refused all bots. The zero value means that it does not.
type Record struct {
	Channel int64         `json:"channel"`
	Since   time.Time     `json:"since"`  // by Telegram's clock
	Silent  time.Duration `json:"silent"` // the time since then in which a bot got no answer
	Lost    bool          `json:"lost"`
	Told    bool          `json:"told"` // whether the administrators have got their message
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
	return r.Lost || !r.Since.IsZero() && now.Sub(r.Since)-r.Silent >= lostAfter
}

func (r Record) save(dir string) error {
	name := filepath.Join(dir, recordFile)
	if r.Since.IsZero() {
		if err := os.Remove(name); !errors.Is(err, fs.ErrNotExist) {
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
