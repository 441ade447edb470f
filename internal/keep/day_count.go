package keep

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"time"

	"github.com/teleplay/teleplay/internal/atomicfile"
)

// daySaveInterval is the shortest time between two writes of Options.DayFile. A crash forgets the downloads since
// the last one.
const daySaveInterval = 10 * time.Second

// dayCount counts the bytes that each site has downloaded today. It is stored as JSON.
type dayCount struct {
	Date  string           `json:"date"` // in local time
	Sites map[string]int64 `json:"sites"`

	unsaved bool
	savedAt time.Time
}

func dateOf(t time.Time) string { return t.Format(time.DateOnly) }

func (d *dayCount) today(site string) int64 {
	if d.Date != dateOf(time.Now()) {
		return 0
	}
	return d.Sites[site]
}

func (d *dayCount) add(site string, bytes int64) {
	if date := dateOf(time.Now()); d.Date != date || d.Sites == nil {
		d.Date, d.Sites = date, map[string]int64{}
	}
	d.Sites[site] += bytes
	d.unsaved = true
}

// dayAllows reports whether a site may download so many bytes for a queue in addition to its running jobs. The
// first job of a day may be larger than the limit. The night comes first in a day, and leaves half to the viewers.
func (p *Planner) dayAllows(s *site, q *queue, bytes int64) bool {
	limit := p.o.PerDay
	if limit == 0 {
		return true
	}
	if q == &s.window.night {
		limit /= 2
	}
	used := p.day.today(s.name)
	for _, j := range s.running {
		if !j.local {
			used += j.bytes()
		}
	}
	return used == 0 || used+bytes <= limit
}

func (p *Planner) loadDay() {
	if p.o.DayFile == "" {
		return
	}
	var d dayCount
	b, err := os.ReadFile(p.o.DayFile)
	if err == nil {
		err = json.Unmarshal(b, &d)
	}
	if err != nil {
		if !errors.Is(err, fs.ErrNotExist) {
			p.o.Log.Warn("the count of today's downloads cannot be read, so it begins at 0", "err", err)
		}
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.day = d
}

// saveDay stores the count if it has a limit, has changed, and was last stored at least interval ago.
func (p *Planner) saveDay(interval time.Duration) {
	p.mu.Lock()
	var b []byte
	if p.o.DayFile != "" && p.o.PerDay > 0 && p.day.unsaved && time.Since(p.day.savedAt) >= interval {
		b, _ = json.Marshal(p.day) // strings and numbers cannot fail
		p.day.unsaved, p.day.savedAt = false, time.Now()
	}
	p.mu.Unlock()
	if b == nil {
		return
	}
	if err := atomicfile.Write(p.o.DayFile, b); err != nil {
		p.o.Log.Warn("the count of today's downloads cannot be stored, so a restart would forget it", "err", err)
	}
}
