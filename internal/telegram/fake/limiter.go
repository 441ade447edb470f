package fake

import (
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"
)

// limiter refuses RPC calls and connections that exceed the current Limits, but does not check
// ConnectionsPerAccount. Its random choices depend only on the seed and on the order of the calls.
type limiter struct {
	now     func() time.Time
	initial Limits

	mu     sync.Mutex
	rand   *rand.Rand
	limits Limits
	floods map[floodKey]flood
	rates  map[rateKey]time.Time // for each rate limit, the time from which on its unused allowance accumulates; see spend

	posts    map[int64][]time.Time // for each account, the times of its posts in the last minute
	reads    map[int64][]time.Time // the same for each id that it has read
	uploaded map[int64]int64       // for each account, the bytes of its parts since its last wait for them

	connects map[string][]time.Time // for each address of a DC, the times at which it accepted its latest connections
}

// floodKey identifies the RPC calls that a flood wait refuses: those of one method by one account.
type floodKey struct {
	account int64
	method  string
}

type flood struct {
	kind         string // name of the flood wait's error without the number of seconds, like FLOOD_WAIT
	code         int
	since, until time.Time
}

// rateKey identifies what a rate limit applies to: an account, a connection, or one chat of an
// account.
type rateKey struct {
	kind     rateKind
	id, chat int64
}

// rateKind says which rate of Limits is meant, for example the getFile calls of an account.
type rateKind int

const (
	perAccountCalls rateKind = iota
	perAccountBytes
	perConnCalls
	perConnBytes
	perChatMessages
	perAccountMessages
	rateKinds
)

func newLimiter(o Options) *limiter {
	return &limiter{
		now: o.Now, initial: o.Limits, limits: o.Limits, rand: rand.New(rand.NewPCG(o.Seed, 0)),
		floods: map[floodKey]flood{}, rates: map[rateKey]time.Time{}, uploaded: map[int64]int64{},
		posts: map[int64][]time.Time{}, reads: map[int64][]time.Time{}, connects: map[string][]time.Time{},
	}
}

func (l *limiter) current() Limits {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.limits
}

// patch merges a JSON object into the limits. null restores the value from the server's start.
// Running flood waits continue. A rate limit that is changed starts as if no call had used it yet.
func (l *limiter) patch(body []byte) (Limits, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	merged, err := merge(l.limits, l.initial, body)
	if err != nil {
		return merged, err
	}
	if err := merged.check(); err != nil {
		return merged, err
	}
	old, now := l.limits.rates(), merged.rates()
	maps.DeleteFunc(l.rates, func(k rateKey, _ time.Time) bool { return old[k.kind] != now[k.kind] })
	l.limits = merged
	return merged, nil
}

// admit returns the flood error that refuses an RPC call, or nil if no limit refuses it. given is
// true if this call has started the flood wait, and false if an earlier call has. If no flood wait
// refuses the call, admit asks the function runs whether the call will run, because only calls that
// run count towards the limits. admit holds the lock throughout. So only one of several
// simultaneous calls starts a flood wait, which then refuses the others.
func (l *limiter) admit(account, conn int64, method string, a *callArgs, runs func() bool) (refusal *tgerr.Error, given bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if e := l.currentFlood(account, method); e != nil {
		return e, false
	}
	if !runs() {
		return nil, false
	}
	e := l.charge(account, conn, method, a)
	return e, e != nil
}

// currentFlood returns the error of the flood wait that refuses the account's calls of a method, or
// nil if there is none. The caller must hold l.mu.
func (l *limiter) currentFlood(account int64, method string) *tgerr.Error {
	k := floodKey{account, method}
	f, ok := l.floods[k]
	if !ok {
		return nil
	}
	left := f.until.Sub(l.now())
	if left <= 0 {
		delete(l.floods, k)
		return nil
	}
	return f.error(left)
}

func (f flood) error(left time.Duration) *tgerr.Error {
	return tgerr.New(f.code, f.kind+"_"+strconv.Itoa(int(math.Ceil(left.Seconds()))))
}

// addFlood starts the flood wait that a fault orders by an error like FLOOD_WAIT_5, and returns the
// error that refuses the call. An error without a number of seconds starts no flood wait. If an
// earlier call has started a flood wait of the same account and method, given is false, and only
// the flood wait that ends later remains.
func (l *limiter) addFlood(account int64, method string, e *tgerr.Error) (refusal *tgerr.Error, given bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	before := l.currentFlood(account, method)
	k := floodKey{account, method}
	f := flood{e.Type, e.Code, l.now(), l.now().Add(time.Duration(min(e.Argument, maxSeconds)) * time.Second)}
	if e.Argument > 0 && f.until.After(l.floods[k].until) {
		l.floods[k] = f
	}
	if before != nil {
		return l.currentFlood(account, method), false
	}
	return e, true
}

// startFlood starts a flood wait of the duration d for an account's calls of a method, and returns
// its error. The account must have no flood wait for the method. The caller must hold l.mu.
func (l *limiter) startFlood(account int64, method, kind string, d time.Duration) *tgerr.Error {
	f := flood{kind, 420, l.now(), l.now().Add(d)}
	l.floods[floodKey{account, method}] = f
	return f.error(d)
}

// charge counts an RPC call towards the limits. If the call would exceed a limit, charge does not
// count it, starts a flood wait and returns its error. For getFile it also starts flood waits at
// random, with the probability that the limits say. The caller must hold l.mu.
func (l *limiter) charge(account, conn int64, method string, a *callArgs) *tgerr.Error {
	switch {
	case account == 0 || a == nil || a.invalidPart: // the call counts toward no limit, or will fail anyway because it requests an invalid part of a file
		return nil
	case method == fileMethod:
		return l.chargeFile(account, conn, method, a)
	case a.partBytes > 0:
		return l.chargePart(account, method, a.partBytes)
	case a.readIDs > 0:
		return l.chargeRead(account, method, a.readIDs)
	case a.messages > 0:
		if wait := l.postWait(account, a); wait > 0 {
			return l.startFlood(account, method, floodWait, wholeSeconds(wait))
		}
		n := float64(a.messages)
		wait := l.spend([]cost{
			{rateKey{perChatMessages, account, a.chat}, l.limits.Send.Chat, n},
			{rateKey{perAccountMessages, account, 0}, l.limits.Send.Account, n},
		})
		if wait > 0 {
			return l.startFlood(account, method, floodWait, wholeSeconds(wait))
		}
		l.countPosts(account, a)
	}
	return nil
}

func (l *limiter) chargeFile(account, conn int64, method string, a *callArgs) *tgerr.Error {
	f := l.limits.GetFile
	wait := l.spend([]cost{
		{rateKey{perAccountCalls, account, 0}, f.Account.Calls, 1},
		{rateKey{perAccountBytes, account, 0}, f.Account.Bytes, float64(a.Limit)},
		{rateKey{perConnCalls, conn, 0}, f.Connection.Calls, 1},
		{rateKey{perConnBytes, conn, 0}, f.Connection.Bytes, float64(a.Limit)},
	})
	if wait == 0 && (f.Probability == 0 || l.rand.Float64() >= f.Probability) {
		return nil
	}
	return l.randomFlood(account, method, f.Error, f.Seconds, wait)
}

// randomFlood starts a flood wait whose length is chosen from seconds, but is at least wait.
func (l *limiter) randomFlood(account int64, method, kind string, seconds Seconds, wait time.Duration) *tgerr.Error {
	if kind == floodBoth {
		kind = []string{floodWait, floodPremium}[l.rand.IntN(2)]
	}
	long := seconds[0] + l.rand.IntN(seconds[1]-seconds[0]+1)
	return l.startFlood(account, method, kind, max(time.Duration(long)*time.Second, wholeSeconds(wait)))
}

func (l *limiter) chargeRead(account int64, method string, ids int) *tgerr.Error {
	limit := l.limits.Read.IDsPerMinute
	if limit == 0 {
		return nil
	}
	reads := since(l.reads[account], l.now().Add(-time.Minute))
	if len(reads)+ids > limit {
		return l.startFlood(account, method, floodWait, time.Minute)
	}
	l.reads[account] = append(reads, slices.Repeat([]time.Time{l.now()}, ids)...)
	return nil
}

// since returns the times of a sorted list that are after start.
func since(list []time.Time, start time.Time) []time.Time {
	for len(list) > 0 && !list[0].After(start) {
		list = list[1:]
	}
	return list
}

// admitConnection reports whether an address of a DC may accept one more connection now, and counts
// the connection if it may.
func (l *limiter) admitConnection(addr string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	limit, now := l.limits.Connect, l.now()
	if limit.Connections == 0 {
		return true
	}
	list := since(l.connects[addr], now.Add(-time.Duration(limit.Per)))
	admitted := len(list) < limit.Connections
	if admitted {
		list = append(list, now)
	}
	l.connects[addr] = list
	return admitted
}

// cost is how much of one rate limit an RPC call uses. A rate of 0 means no limit.
type cost struct {
	key          rateKey
	rate, amount float64
}

// burst is how long the unused allowance of a rate limit accumulates: the calls that the limit
// allows in one second may all come at once.
const burst = time.Second

// maxIdleRates is how many entries limiter.rates may have before spend removes the unnecessary
// ones: those of rate limits that no call has used for long enough to allow a full burst again.
const maxIdleRates = 1000

// spend counts all costs of an RPC call towards their rate limits and returns 0. If the call would
// exceed one of these limits, spend counts nothing and returns how long the call must wait. For
// each rate limit, l.rates has a time. What the limit has allowed since that time is unused, up to
// one burst. Each call moves the time forward by as long as the limit takes to allow the call. A
// call may run if the unused allowance is enough for it, or is a full burst.
func (l *limiter) spend(costs []cost) (wait time.Duration) {
	now := l.now()
	paid := func(c cost) time.Time {
		full := now.Add(-burst)
		if at := l.rates[c.key]; at.After(full) {
			return at
		}
		return full
	}
	for _, c := range costs {
		if c.rate > 0 {
			wait = max(wait, paid(c).Add(min(c.duration(), burst)).Sub(now))
		}
	}
	if wait > 0 {
		return wait
	}
	if len(l.rates) >= maxIdleRates {
		maps.DeleteFunc(l.rates, func(_ rateKey, at time.Time) bool { return !at.After(now.Add(-burst)) })
	}
	for _, c := range costs {
		if c.rate > 0 {
			l.rates[c.key] = paid(c).Add(c.duration())
		}
	}
	return 0
}

// duration returns how long the rate limit takes to allow the cost's amount.
func (c cost) duration() time.Duration {
	return time.Duration(min(c.amount/c.rate*float64(time.Second), math.MaxInt64/4))
}

// wholeSeconds rounds a duration up to whole seconds, the unit of flood waits.
func wholeSeconds(d time.Duration) time.Duration {
	return time.Duration(math.Ceil(d.Seconds())) * time.Second
}

// chargedAccount returns the account for which an RPC call counts in limits and faults: the bot
// that is logged in, or for a login the bot of the token. 0 means that no bot is logged in or that
// the token is unknown.
func (s *Server) chargedAccount(k *call, q wrappedQuery) int64 {
	if q.method != tg.AuthImportBotAuthorizationRequestTypeID || s.world == nil {
		return k.account
	}
	var r tg.AuthImportBotAuthorizationRequest
	if r.Decode(&bin.Buffer{Buf: q.body}) != nil {
		return 0
	}
	s.world.mu.Lock()
	defer s.world.mu.Unlock()
	b, _ := s.world.botByToken(r.BotAuthToken)
	return b.ID
}
