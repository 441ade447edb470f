package postcheck

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
)

// Addressed lets a Checker read the posts that have an address.
type Addressed struct {
	// Addresses returns the addresses of those posts that belong to a file, and whose number is not their id in the Channel.
	Addresses func(ctx context.Context, numbers []int32) (map[int32]posts.Address, error)
	// Posts is attach.Telegram.Posts.
	Posts func(ctx context.Context, channel int64, ids []int32) (posts []teleplay.Post, pts int32, err error)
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
	if len(answered) > 0 {
		if found, err = c.channel.Posts(ctx, answered); err != nil {
			return nil, nil, err
		}
	}
	var lost error
	for channel, numberOf := range channels {
		there, _, err := c.Addressed.Posts(ctx, channel, slices.Sorted(maps.Keys(numberOf)))
		if errors.Is(err, attach.ErrNoAccess) {
			lost = err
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
