package guide

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/attach/follow"
	"github.com/teleplay/teleplay/internal/settings"
)

// The guided set-up counts the files that people have posted in the chosen channel, and offers to add them. The offer is
// another answer in the step "Save". A step of its own would take the next answer of a script that does not know it.

const (
	addFilesAnswer = "add"
	// firstCountWait is how long the set-up waits for the first posts. It reads the others during the following steps.
	firstCountWait = 5 * time.Second
)

// fileCounter counts the files of a channel in the background.
type fileCounter struct {
	cancel  context.CancelFunc
	running sync.WaitGroup

	mu        sync.Mutex
	files     int
	done, all int32 // message ids
	ended     bool
}

// countChannelFiles starts to count. The caller must call stop.
func countChannelFiles(tg attach.Telegram, channel int64) *fileCounter {
	ctx, cancel := context.WithCancel(context.Background())
	first, stopWaiting := context.WithTimeout(ctx, firstCountWait)
	c := &fileCounter{cancel: cancel}
	c.running.Go(func() {
		defer stopWaiting()
		// After an error the offer has the files that were found. The node's scan reads all posts anyway.
		_, _ = follow.Count(ctx, tg, channel, func(files int, done, all int32) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.files, c.done, c.all, c.ended = files, done, all, done >= all
			stopWaiting()
		})
		c.mu.Lock()
		defer c.mu.Unlock()
		c.ended = true
	})
	<-first.Done()
	return c
}

// stop ends the count. c may be nil.
func (c *fileCounter) stop() {
	if c != nil {
		c.cancel()
		c.running.Wait()
	}
}

// withOffer adds the offer to a question as soon as a file is found. c may be nil.
func (c *fileCounter) withOffer(q setup.Question) setup.Question {
	if c == nil {
		return q
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	q.Changing = !c.ended
	if c.files == 0 {
		return q
	}
	q.Text = append(q.Text, "Your channel has files already. If you add them, they appear in a folder, and TelePlay never changes or deletes their posts. "+
		"Both answers save and start. You can also add the files later, under Settings, Channels.")
	files := withCommas(c.files) + " files"
	switch {
	case c.done < c.all:
		q.Text = append(q.Text, fmt.Sprintf("TelePlay has found %s in the first %d %% of the channel. You need not wait for the rest.",
			withCommas(c.files), 100*int64(c.done)/int64(c.all)))
		files = "files"
	case c.files == 1:
		files = "1 file"
	}
	q.Other, q.OtherFirst = &setup.Choice{Value: addFilesAnswer, Label: "Add the " + files + " of this channel"}, true
	return q
}

// withCommas writes 3000 as "3,000".
func withCommas(n int) string {
	if n < 1000 {
		return strconv.Itoa(n)
	}
	return fmt.Sprintf("%s,%03d", withCommas(n/1000), n%1000)
}

// countFiles starts the count for a new library.
func (g *guide) countFiles() {
	g.bot.counter.stop()
	g.bot.counter = countChannelFiles(g.bot.Channels(), int64(g.settings.Channel))
}

// takeOffer checks that the administrator may attach the channel, if that is the answer. The bot must still be connected.
func (g *guide) takeOffer(ctx context.Context, a setup.Answer) error {
	g.titleToAttach = ""
	if a.Choice != addFilesAnswer {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, settings.LoginTimeout)
	defer cancel()
	title, err := follow.Inspect(ctx, g.bot.Channels(), int64(g.settings.Channel), g.admin.ID)
	if err != nil {
		return setup.Refusef("The files cannot be added for %s, so nothing is saved yet. You can also save without them. %v", describePerson(g.admin), err)
	}
	g.titleToAttach = title
	return nil
}

// attachChannel stores the channel as attached, if the offer was taken. The node scans it when it starts.
func (g *guide) attachChannel(ctx context.Context, db *catalog.DB, user int32) {
	if g.titleToAttach == "" {
		return
	}
	if _, err := db.Channels.Attach(ctx, user, attach.Request{TelegramID: int64(g.settings.Channel)}, g.titleToAttach); err != nil {
		g.outcome += fmt.Sprintf(" Adding the files of the channel has failed (%v). See Settings, Channels.", err)
		return
	}
	g.outcome += " The files of the channel appear when the node runs."
}
