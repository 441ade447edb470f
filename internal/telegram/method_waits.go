package telegram

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
)

// methodWaits has the ends of the flood waits. It is a part of the KeyStore,
// so that a wait holds for the MainBot, the Pool and the checks alike. Only a Pool downloads, so the pauses
// of downloads are in its botClients.
type methodWaits struct {
	mu   sync.Mutex
	ends map[botMethod]time.Time
}

type botMethod struct {
	bot    int64
	method string
}

func (w *methodWaits) end(m botMethod) time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.ends[m]
}

// extend never shortens a wait.
func (w *methodWaits) extend(m botMethod, end time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.ends == nil {
		w.ends = map[botMethod]time.Time{}
	}
	if end.After(w.ends[m]) {
		w.ends[m] = end
	}
}

// obeyingWaits returns a client that remembers each flood wait. Until the wait is over, requests with the same waitKey
// fail with errpolicy.PausedError and are not sent. It also turns answers that only look like a success into errors.
func (b *botClient) obeyingWaits(next tg.Invoker) *tg.Client {
	return tg.NewClient(waitingInvoker{b, next})
}

type waitingInvoker struct {
	bot  *botClient
	next tg.Invoker
}

func (w waitingInvoker) Invoke(ctx context.Context, in bin.Encoder, out bin.Decoder) error {
	method := waitKey(in)
	if wait := w.bot.pauseLeft(method); wait > 0 {
		return errpolicy.PausedError{Wait: wait}
	}
	err := w.bot.countingReads(ctx, w.next, in, out)
	if err == nil {
		return tgconv.CheckBlock(in, out)
	}
	w.bot.rememberWait(method, err)
	return errpolicy.ForMethod(methodOf(in), err)
}

// rememberWait stores the flood wait in err, if it has one. It adds no jitter, so that a caller may try again after the
// wait in its error.
func (b *botClient) rememberWait(method string, err error) {
	if do := errpolicy.Decide(err); do.Kind == errpolicy.KindFlood {
		b.connector.Keys.waits.extend(botMethod{b.bot, method}, b.connector.Now().Add(do.Wait))
		b.storeWait(method, do.Wait)
	}
}

func (b *botClient) pausePosts(wait time.Duration) {
	b.connector.Keys.waits.extend(botMethod{b.bot, methodGetMessages}, b.connector.Now().Add(wait))
}

// waitKey names the flood wait that holds for a request. That is its API method, and for a message to a person also
// the chat, because such a wait may hold only for this chat.
func waitKey(request bin.Encoder) string {
	method := methodOf(request)
	if r, ok := request.(interface{ GetPeer() tg.InputPeerClass }); ok {
		if person, ok := r.GetPeer().(*tg.InputPeerUser); ok {
			return fmt.Sprintf("%s to %d", method, person.UserID)
		}
	}
	return method
}

func methodOf(request bin.Encoder) string {
	return request.(interface{ TypeName() string }).TypeName() // each request of package tg has a name
}
