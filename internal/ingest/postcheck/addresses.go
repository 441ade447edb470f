package postcheck

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Addressed lets a Checker read the posts that have an address.
type Addressed struct {
	// Addresses returns the addresses of those posts that belong to a file, and whose number is not their id in the Channel.
	Addresses func(ctx context.Context, numbers []int32) (map[int32]posts.Address, error)
	// Posts is attach.Telegram.Posts.
	Posts func(ctx context.Context, channel int64, ids []int32) (posts []teleplay.Post, pts int32, err error)
	// Refused learns that a channel has refused a request. It may be nil, and must not block.
	Refused func(channel int64)
	// Surveys may be nil. They know the Channel by the id Storage.
	Surveys *Surveys
	Storage int64
}

// checkChannel is called with the posts that a request for so many has found. If some lack their files, it has the channel
// surveyed, and fails with attach.ErrNoAccess if that is blocked.
func (a Addressed) checkChannel(ctx context.Context, channel int64, asked int, found []teleplay.Post) error {
	switch {
	case a.Surveys == nil:
	case slices.ContainsFunc(found, func(p teleplay.Post) bool { return p.Media == nil }):
		loss, err := a.Surveys.LossNow(ctx, channel)
		return cmp.Or(loss.BlockError(), err)
	case len(found) < asked && channel == a.Storage:
		_, _ = a.Surveys.notOlder(ctx, channel, shortSurveyLife) // deleted posts are missing whatever the result is
	}
	return nil
}

// read asks for each post in its own channel, and returns those that exist with their numbers as Message. answered has
// the numbers about which Telegram has said something. With attach.ErrNoAccess, the results are those of the other channels.
func (c *Checker) read(ctx context.Context, numbers []int32) (answered []int32, found []teleplay.Post, err error) {
	var addresses map[int32]posts.Address
	if c.Addressed.Addresses != nil {
		if addresses, err = c.Addressed.Addresses(ctx, numbers); err != nil {
			return nil, nil, err
		}
	}
	channels := map[int64]map[int32]int32{} // the numbers by their message ids
	for _, number := range numbers {
		switch a := addresses[number]; {
		case channels[a.Channel] != nil:
			channels[a.Channel][a.Message] = number
		case !a.IsZero():
			channels[a.Channel] = map[int32]int32{a.Message: number}
		case number > 0:
			answered = append(answered, number)
		}
	}
	var lost error
	if len(answered) > 0 {
		if found, err = c.channel.Posts(ctx, answered); err == nil {
			err = c.Addressed.checkChannel(ctx, c.Addressed.Storage, len(answered), found)
		}
		if err != nil {
			return nil, nil, err
		}
	}
	for channel, numberOf := range channels {
		there, _, err := c.Addressed.Posts(ctx, channel, slices.Sorted(maps.Keys(numberOf)))
		if err == nil {
			err = c.Addressed.checkChannel(ctx, channel, len(numberOf), there)
		}
		if errors.Is(err, attach.ErrNoAccess) {
			lost = err
			if c.Addressed.Refused != nil {
				c.Addressed.Refused(channel)
			}
			continue
		} else if err != nil {
			return nil, nil, err
		}
		answered = slices.AppendSeq(answered, maps.Values(numberOf))
		for _, p := range there {
			p.Message = numberOf[p.Message]
			found = append(found, p)
		}
	}
	if c.Addressed.Addresses != nil { // the old message says nothing about a post that has moved meanwhile
		now, err := c.Addressed.Addresses(ctx, numbers)
		if err != nil {
			return nil, nil, err
		}
		answered = slices.DeleteFunc(answered, func(number int32) bool { return now[number] != addresses[number] })
	}
	return answered, found, lost
}
