package proctest

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// PostsAfter returns the path of the control API that lists the next posts of the storage channel.
func (f *Telegram) PostsAfter(post int64) string {
	return fmt.Sprintf("/channels/%d/messages?after=%d&limit=1000", -f.ChannelID-1000000000000, post)
}

// Copies returns, for each file size, how many messages in the storage channel have a file of this
// size.
func (f *Telegram) Copies(t *testing.T) map[int]int {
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
		f.GetJSON(t, f.PostsAfter(after), &out)
		if len(out.Messages) == 0 {
			return list
		}
		for _, m := range out.Messages {
			list[m.Media.Size]++
			after = m.ID
		}
	}
}

// Replies returns the main bot's replies to these users. The key is the id of the message to which
// the bot has replied.
func (f *Telegram) Replies(t *testing.T, users ...int64) map[int64][]string {
	t.Helper()
	list := map[int64][]string{}
	for _, user := range users {
		var out struct {
			Messages []demo.ChatMessage `json:"messages"`
		}
		f.GetJSON(t, fmt.Sprintf("/users/%d/chats/%d?after_rev=0", user, f.Bots[0].ID), &out)
		for _, m := range out.Messages {
			if m.ReplyTo != 0 {
				list[m.ReplyTo] = append(list[m.ReplyTo], m.Text)
			}
		}
	}
	return list
}

// Uploads are files that were sent to the bot. Sent has the size of each file, with the id
// of the file's message as key. All sizes are different.
type Uploads struct {
	*Fixture
	Sent map[int64]int
}

// SendUpload sends a file of this size in bytes to the bot. It does not wait for the reply.
func (u *Uploads) SendUpload(size int) (message int64) {
	u.T.Helper()
	message, err := u.TrySendUpload(size)
	check.OK(u.T, err)
	return message
}

func (u *Uploads) TrySendUpload(size int) (message int64, err error) {
	var out struct{ Messages []demo.ChatMessage }
	media := map[string]any{"kind": "document", "file_name": fmt.Sprintf("%d bytes.bin", size), "source": map[string]any{"seed": 1, "size": size}}
	chat := fmt.Sprintf("/users/%d/chats/%d/messages", u.User, u.Bot)
	if err := u.Control.Do(u.T.Context(), http.MethodPost, chat, map[string]any{"media": media}, &out); err != nil {
		return 0, err
	}
	message = out.Messages[0].ID
	u.Sent[message] = size
	return message, nil
}

// AnyDelayed reports whether the bot has replied to any file with the message that the file is not
// saved yet.
func (u *Uploads) AnyDelayed() bool {
	u.T.Helper()
	for _, texts := range u.Telegram.Replies(u.T, u.User) {
		if strings.HasPrefix(texts[0], "Not saved yet") && strings.Contains(texts[0], "keep trying") {
			return true
		}
	}
	return false
}

// summarized returns the ids of n messages with files, beginning with first. It includes files that others than u have sent.
func (u *Uploads) summarized(first int64, n int) (ids []int64) {
	u.T.Helper()
	var chat struct {
		Messages []struct {
			ID    int64
			Media *struct{}
		}
	}
	u.Telegram.GetJSON(u.T, fmt.Sprintf("/users/%d/chats/%d?after_rev=0", u.User, u.Bot), &chat)
	for _, m := range chat.Messages {
		if m.Media != nil && m.ID >= first {
			ids = append(ids, m.ID)
		}
	}
	if len(ids) < n {
		u.T.Fatalf("a summary counts %d files, but only %d were sent since its first one", n, len(ids))
	}
	slices.Sort(ids)
	return ids[:n]
}

// CheckSavedOnce waits until the bot has confirmed all files. Each file must be in the library once
// and in the storage channel once, and the bot must have confirmed it once: by a reply of its own, or by a summary.
// A summary also counts the first files of its burst, which may have their own replies.
func (u *Uploads) CheckSavedOnce() {
	u.T.Helper()
	var replies map[int64][]string
	var own, summaries map[int64]int
	saved := func(message int64) int { return max(own[message], summaries[message]) }
	wait.Until(u.T, "the bot has confirmed that it has saved all files", func() bool {
		replies, own, summaries = u.Telegram.Replies(u.T, u.User), map[int64]int{}, map[int64]int{}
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
		for message := range u.Sent {
			if saved(message) == 0 {
				return false
			}
		}
		return true
	})
	rows, copies := map[int]int{}, u.Telegram.Copies(u.T)
	for page, more := 1, true; more; page++ {
		var list struct {
			Files []struct {
				Size int `json:"file_size"`
			}
		}
		check.OK(u.T, u.API(u.T.Context(), http.MethodGet, fmt.Sprintf("/api/files?per_page=100&page=%d", page), nil, &list))
		for _, f := range list.Files {
			rows[f.Size]++
		}
		more = len(list.Files) > 0
	}
	for message, size := range u.Sent {
		if rows[size] != 1 || copies[size] != 1 || saved(message) != 1 {
			u.T.Errorf("the file of %d bytes is in the library %d times and in the channel %d times; the replies are %q",
				size, rows[size], copies[size], replies[message])
		}
	}
}

// SendWithToken sends a request, and returns the response with its body. A node that does not respond gives status 0.
func SendWithToken(t *testing.T, token, method, url string, body []byte, header ...string) (*http.Response, []byte) {
	req, _ := http.NewRequestWithContext(t.Context(), method, url, bytes.NewReader(body))
	req.Header.Set("Authorization", "Bearer "+token)
	for pair := range slices.Chunk(header, 2) {
		req.Header.Set(pair[0], pair[1])
	}
	req.Close = true
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return &http.Response{}, nil
	}
	defer res.Body.Close()
	body, _ = io.ReadAll(res.Body)
	return res, body
}
