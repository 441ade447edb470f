package calltrace

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"
)

// overdue is the age from which a call without a response appears in a Snapshot.
const overdue = 3 * time.Second

// Snapshot is the content of a Trace, without ids.
type Snapshot struct {
	Calls  []Call  `json:"calls"`  // in the order in which they began
	Totals []Total `json:"totals"` // of all calls since the start, in the order of their first calls
}

// Call is a Request with its Result.
type Call struct {
	At     time.Time     `json:"at"`
	Bot    string        `json:"bot"` // such as "helper bot 1"
	DC     int           `json:"dc"`
	Method string        `json:"method"`
	About  string        `json:"about,omitempty"` // "storage channel", "chat", or such as "channel 2"
	IDs    int           `json:"ids,omitempty"`
	Failed bool          `json:"failed,omitempty"`
	Result string        `json:"result"`
	Remark string        `json:"remark,omitempty"`
	Took   time.Duration `json:"took"`
}

// Total counts the calls that differ only in their times, numbers of ids and details.
type Total struct {
	Latest  Call          `json:"latest"`
	First   time.Time     `json:"first"`
	Calls   int           `json:"calls"`
	IDs     int           `json:"ids"`
	Mean    time.Duration `json:"mean"`
	Longest time.Duration `json:"longest"`
}

// SetBots says which bots the settings have now. mainBot may be 0.
func (t *Trace) SetBots(mainBot int64, helpers []int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.mainBot, t.helpers = mainBot, helpers
}

// BotLabel names the bot with a position in TELEGRAM_HELPER_BOT_TOKENS; 0 = the main bot.
func BotLabel(position int) string {
	if position == 0 {
		return "main bot"
	}
	return fmt.Sprint("helper bot ", position)
}

// Snapshot returns the calls that the trace has now.
func (t *Trace) Snapshot() (s Snapshot) {
	entries, totals, names := t.copy()
	for _, sum := range slices.SortedFunc(maps.Values(totals), func(a, b total) int { return cmp.Compare(a.first.number, b.first.number) }) {
		s.Totals = append(s.Totals, Total{names.call(sum.latest), sum.first.at.UTC(), sum.calls, sum.ids, sum.sum / time.Duration(sum.calls), sum.longest})
	}
	slices.SortFunc(entries, byNumber)
	for _, e := range entries {
		s.Calls = append(s.Calls, names.call(e))
	}
	return s
}

// Follow keeps the calls that begin from now on, many more than a Snapshot has. stop returns them in their order, also those
// without a response yet. Only one caller may follow at a time.
func (t *Trace) Follow() (stop func() []Call) {
	t.mu.Lock()
	defer t.mu.Unlock()
	before, ended := t.count, new(ring)
	t.followed = ended
	return func() (calls []Call) {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.followed = nil
		for _, s := range t.open {
			ended.entries = append(ended.entries, entry{Started: s})
		}
		names := labels{mainBot: t.mainBot, helpers: t.helpers}
		for _, e := range slices.SortedFunc(slices.Values(ended.entries), byNumber) {
			if e.number > before {
				calls = append(calls, names.call(e))
			}
		}
		return calls
	}
}

func byNumber(a, b entry) int { return cmp.Compare(a.number, b.number) }

// copy counts the overdue calls as failures.
func (t *Trace) copy() ([]entry, map[totalKey]total, *labels) {
	t.mu.Lock()
	defer t.mu.Unlock()
	entries, totals := slices.Concat(t.failures.entries, t.transfers.entries, t.others.entries), map[totalKey]total{}
	for key, sum := range t.totals {
		totals[key] = *sum
	}
	for _, s := range t.open {
		if e := (entry{s, Result{Failed: true, Kind: "no response yet"}, time.Since(s.at)}); e.took >= overdue {
			entries, totals[e.key()] = append(entries, e), totals[e.key()].with(e)
		}
	}
	return entries, totals, &labels{mainBot: t.mainBot, helpers: t.helpers}
}

// labels numbers channels and unknown bots in the order in which it meets them.
type labels struct {
	mainBot                      int64
	helpers, otherBots, channels []int64
}

func (l *labels) bot(id int64) string {
	switch i := slices.Index(l.helpers, id); {
	case id == 0:
		return "no bot"
	case id == l.mainBot, i >= 0:
		return BotLabel(i + 1)
	}
	return fmt.Sprint("other bot ", position(&l.otherBots, id)+1)
}

func (l *labels) call(e entry) Call {
	r := e.request
	c := Call{
		At: e.at.UTC(), Bot: l.bot(r.Bot), DC: r.DC, Method: r.Method, IDs: r.IDs,
		Failed: e.result.Failed, Result: e.result.Kind, Remark: e.result.Remark, Took: e.took,
	}
	switch {
	case r.Storage:
		c.About = "storage channel"
	case r.Channel != 0:
		c.About = fmt.Sprint("channel ", position(&l.channels, r.Channel)+2) // the storage channel is the first
	case r.Chat:
		c.About = "chat"
	}
	return c
}

// position returns the index of an id, and appends the id if it is new.
func position(list *[]int64, id int64) int {
	if !slices.Contains(*list, id) {
		*list = append(*list, id)
	}
	return slices.Index(*list, id)
}
