package fake

import (
	"time"

	"github.com/gotd/td/proto"
	"github.com/gotd/td/tgerr"
)

// chargePart counts an uploaded part, or starts a flood wait. The caller must hold l.mu.
func (l *limiter) chargePart(account int64, method string, size int) *tgerr.Error {
	limit := l.limits.SavePart
	if limit.Bytes == 0 {
		return nil
	}
	if l.uploaded[account] >= limit.Bytes {
		l.uploaded[account] = 0
		return l.randomFlood(account, method, limit.Error, limit.Seconds, 0)
	}
	l.uploaded[account] += int64(size)
	return nil
}

// postWait returns how long the messages of a call must wait for the limit of posts. An album that is larger than
// the limit needs a minute without posts. The caller must hold l.mu.
func (l *limiter) postWait(account int64, a *callArgs) time.Duration {
	limit, start := l.limits.Send.PostsPerMinute, l.now().Add(-time.Minute)
	posts := since(l.posts[account], start)
	l.posts[account] = posts
	surplus := min(len(posts)+a.messages-limit, len(posts))
	if limit == 0 || a.chat >= 0 || surplus <= 0 {
		return 0
	}
	return posts[surplus-1].Sub(start)
}

// countPosts counts the messages of a call if they are for the channel. The caller must hold l.mu.
func (l *limiter) countPosts(account int64, a *callArgs) {
	if l.limits.Send.PostsPerMinute > 0 && a.chat < 0 {
		for range a.messages {
			l.posts[account] = append(l.posts[account], l.now())
		}
	}
}

// reactionTime is how long a client on a busy machine may need to notice a flood wait that it has received.
const reactionTime = 500 * time.Millisecond

// ignoresWait reports whether a call that a flood wait has refused was sent when its client must have known of the
// wait. The call's msg_id says when it was sent.
func (l *limiter) ignoresWait(k *call, account int64, method string) bool {
	age, network := k.server.clock.now().Sub(proto.MessageID(k.msgID).Time()), k.conn.shape()
	l.mu.Lock()
	defer l.mu.Unlock()
	f, ok := l.floods[floodKey{account, method}]
	return ok && l.now().Sub(f.since)-max(age, 0) > network.RTT+network.Jitter+reactionTime
}
