package main

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// postsAfter returns the path of the control API that lists the next posts of the storage channel.
func (f *telegramProcess) postsAfter(post int64) string {
	return fmt.Sprintf("/channels/%d/messages?after=%d&limit=1000", -f.ChannelID-1000000000000, post)
}

// copies returns, for each file size, how many messages in the storage channel have a file of this
// size.
func (f *telegramProcess) copies(t *testing.T) map[int]int {
	t.Helper()
	list := map[int]int{}
	after := int64(0)
	for {
		var out struct {
			Messages []struct {
				ID    int64 `json:"id"`
				Media struct {
					Size int `json:"size"`
				} `json:"media"`
			} `json:"messages"`
		}
		f.getJSON(t, f.postsAfter(after), &out)
		if len(out.Messages) == 0 {
			return list
		}
		for _, m := range out.Messages {
			list[m.Media.Size]++
			after = m.ID
		}
	}
}

// replies returns the main bot's replies to these users. The key is the id of the message to which
// the bot has replied.
func (f *telegramProcess) replies(t *testing.T, users ...int64) map[int64][]string {
	t.Helper()
	list := map[int64][]string{}
	for _, user := range users {
		var out struct {
			Messages []chatMessage `json:"messages"`
		}
		f.getJSON(t, fmt.Sprintf("/users/%d/chats/%d?after_rev=0", user, f.Bots[0].ID), &out)
		for _, m := range out.Messages {
			if m.ReplyTo != 0 {
				list[m.ReplyTo] = append(list[m.ReplyTo], m.Text)
			}
		}
	}
	return list
}

// uploads are files that were sent to the bot. The map sent has the size of each file, with the id
// of the file's message as key. All sizes are different.
type uploads struct {
	*fixture
	sent map[int64]int
}

// sendUpload sends a file of this size in bytes to the bot. It does not wait for the reply.
func (u *uploads) sendUpload(size int) (message int64) {
	u.t.Helper()
	message, err := u.trySendUpload(size)
	if err != nil {
		u.t.Fatal(err)
	}
	return message
}

func (u *uploads) trySendUpload(size int) (message int64, err error) {
	var out struct{ Messages []chatMessage }
	media := map[string]any{"kind": "document", "file_name": fmt.Sprintf("%d bytes.bin", size), "source": map[string]any{"seed": 1, "size": size}}
	if err := u.control.do(u.t.Context(), http.MethodPost, fmt.Sprintf("/users/%d/chats/%d/messages", u.user, u.bot), map[string]any{"media": media}, &out); err != nil {
		return 0, err
	}
	message = out.Messages[0].ID
	u.sent[message] = size
	return message, nil
}

// maxUnsavedFiles is the number of waiting files at which sendContinuously pauses. A busy machine
// saves fewer files than a test sends, so the bot's replies would come later and later.
const maxUnsavedFiles = 100

// sendContinuously sends this number of files per second to the bot until stop is called. Until
// then, the test must not call sendUpload.
func (u *uploads) sendContinuously(perSecond int) (stop func()) {
	end, ended := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		next := time.NewTicker(time.Second / time.Duration(perSecond))
		defer next.Stop()
		saved, newest := 0, int64(0)
		for {
			var news struct{ Messages []chatMessage }
			err := u.control.do(u.t.Context(), http.MethodGet, u.tg.postsAfter(newest), nil, &news)
			for _, m := range news.Messages {
				saved, newest = saved+1, m.ID
			}
			if err == nil && len(u.sent)-saved < maxUnsavedFiles {
				_, err = u.trySendUpload(10_000 + len(u.sent))
			}
			if err != nil {
				u.t.Error(err)
				return
			}
			select {
			case <-next.C:
			case <-end:
				return
			}
		}
	}()
	return sync.OnceFunc(func() { close(end); <-ended })
}

// anyDelayed reports whether the bot has replied to any file with the message that the file is not
// saved yet.
func (u *uploads) anyDelayed() bool {
	u.t.Helper()
	for _, texts := range u.tg.replies(u.t, u.user) {
		if strings.HasPrefix(texts[0], "Not saved yet") && strings.Contains(texts[0], "keep trying") {
			return true
		}
	}
	return false
}

// summarized returns the ids of n messages with files, beginning with first. It includes files that others than u have sent.
func (u *uploads) summarized(first int64, n int) (ids []int64) {
	u.t.Helper()
	var chat struct {
		Messages []struct {
			ID    int64
			Media *struct{}
		}
	}
	u.tg.getJSON(u.t, fmt.Sprintf("/users/%d/chats/%d?after_rev=0", u.user, u.bot), &chat)
	for _, m := range chat.Messages {
		if m.Media != nil && m.ID >= first {
			ids = append(ids, m.ID)
		}
	}
	if len(ids) < n {
		u.t.Fatalf("a summary counts %d files, but only %d were sent since its first one", n, len(ids))
	}
	slices.Sort(ids)
	return ids[:n]
}

// checkSavedOnce waits until the bot has confirmed all files. Each file must be in the library once
// and in the storage channel once, and the bot must have confirmed it once: by a reply of its own, or by a summary.
// A summary also counts the first files of its burst, which may have their own replies.
func (u *uploads) checkSavedOnce() {
	u.t.Helper()
	var replies map[int64][]string
	var own, summaries map[int64]int
	saved := func(message int64) int { return max(own[message], summaries[message]) }
	wait.Until(u.t, "the bot has confirmed that it has saved all files", func() bool {
		replies, own, summaries = u.tg.replies(u.t, u.user), map[int64]int{}, map[int64]int{}
		for quoted, texts := range replies {
			for _, text := range texts {
				var n int
				if _, err := fmt.Sscanf(text, "Saved all %d file", &n); err == nil {
					for _, message := range u.summarized(quoted, n) {
						summaries[message]++
					}
				} else if strings.HasPrefix(text, "Saved\n") {
					own[quoted]++
				}
			}
		}
		for message := range u.sent {
			if saved(message) == 0 {
				return false
			}
		}
		return true
	})
	rows, copies := map[int]int{}, u.tg.copies(u.t)
	for page, more := 1, true; more; page++ {
		var list struct {
			Files []struct {
				Size int `json:"file_size"`
			}
		}
		if err := u.api(u.t.Context(), http.MethodGet, fmt.Sprintf("/api/files?per_page=100&page=%d", page), nil, &list); err != nil {
			u.t.Fatal(err)
		}
		for _, f := range list.Files {
			rows[f.Size]++
		}
		more = len(list.Files) > 0
	}
	for message, size := range u.sent {
		if rows[size] != 1 || copies[size] != 1 || saved(message) != 1 {
			u.t.Errorf("the file of %d bytes is in the library %d times and in the channel %d times; the replies are %q", size, rows[size], copies[size], replies[message])
		}
	}
}
