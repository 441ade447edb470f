package telegram

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The bot stores a person's file by posting the same Telegram document in the storage channel, without
// another upload. It does not forward the message, because a forward cannot have a teleplay.PostNote.
// Without that note only the chat would name the file's owner, and people can delete the chat.

// StoreFile posts the file of a person's message in the storage channel, without a notification.
// Repeated calls with the same random id make only one post: if it exists already, StoreFile searches for it.
//
// The errors are ErrDenied with code protected (the sender forbids forwarding) or
// channel_admin_required, ErrNotFound with code file_missing (the person's message no longer
// has the file), ErrInvalid with code refused, and ErrUnavailable. The code of ErrUnavailable is
// copy_not_found if Telegram has made the post before but StoreFile does not find it, still_posting if an earlier call
// may yet make it, and upstream_error if Telegram works but fails for this file.
func (b *MainBot) StoreFile(ctx context.Context, chat int64, f teleplay.Forward) (stored teleplay.Stored, err error) {
	err = b.callOnce(ctx, "post a person's file in the storage channel", func(ctx context.Context, api *tg.Client) error {
		files := sentFiles{b, api, chat}
		post, err := files.postOrFind(ctx, f, false)
		if b.connector.isForeign(post) {
			b.other.noteForeign()
			f.Random = b.connector.ownRandom(f.Random)
			post, err = files.postOrFind(ctx, f, true)
		}
		stored = storedOf(post)
		return err
	})
	return stored, err
}

// maxAlbum is how many files one album can have.
const maxAlbum = 10

// StoreAlbum posts up to 100 files of a person in the storage channel, as albums. The result has the post
// for each random id in list. It may lack files that were posted before; StoreFile can find their posts.
func (b *MainBot) StoreAlbum(ctx context.Context, chat int64, list []teleplay.Forward) (map[int64]teleplay.Stored, error) {
	posts := make(map[int64]teleplay.Stored, len(list))
	for album := range slices.Chunk(list, maxAlbum) {
		err := b.callOnce(ctx, "post a person's album in the storage channel", func(ctx context.Context, api *tg.Client) error {
			made, err := sentFiles{b, api, chat}.post(ctx, album...)
			for random, post := range made {
				if !b.connector.isForeign(post) {
					posts[random] = storedOf(post)
				}
			}
			return err
		})
		if err != nil {
			return posts, err
		}
	}
	return posts, nil
}

// sentFiles posts the files that a person has sent to the bot.
type sentFiles struct {
	bot  *MainBot
	api  *tg.Client
	chat int64
}

// postOrFind returns the post with the random id of f. With ownOnly, a search ignores the posts of other libraries.
func (s sentFiles) postOrFind(ctx context.Context, f teleplay.Forward, ownOnly bool) (teleplay.Post, error) {
	made, postErr := s.post(ctx, f)
	if post, ok := made[f.Random]; ok || (postErr != nil && !errpolicy.IsStillPosting(postErr)) {
		return post, postErr
	}
	post, err := s.find(ctx, f, ownOnly)
	switch {
	case err != nil:
	case post.Message != 0:
		s.bot.other.noteRepeated(f)
	case postErr != nil:
		err = errpolicy.StillPosting()
	default:
		err = errpolicy.CopyNotFound()
	}
	return post, err
}

// maxReferenceTries is how often sentFiles.post gets new file references for one post.
const maxReferenceTries = 3

// post posts one file or one album, and returns the posts in Telegram's response by their random ids.
// It reads the person's messages first, so the file references are new, however long the files have waited.
func (s sentFiles) post(ctx context.Context, list ...teleplay.Forward) (map[int64]teleplay.Post, error) {
	b := s.bot
	channel, err := b.storageChannel(ctx, s.api)
	if err != nil {
		return nil, err
	}
	for range maxReferenceTries {
		var files []tg.InputSingleMedia
		if files, err = s.read(ctx, list); err != nil {
			return nil, asFileError(err, errpolicy.KindServerError)
		}
		var u tg.UpdatesClass
		err = b.uploads.posts.PostNow(ctx, len(files), func() (err error) {
			if len(files) == 1 {
				f := files[0]
				u, err = s.api.MessagesSendMedia(ctx, &tg.MessagesSendMediaRequest{
					Silent:   true,
					Peer:     peerOf(channel),
					Media:    f.Media,
					Message:  f.Message,
					Entities: f.Entities,
					RandomID: f.RandomID,
				})
			} else {
				u, err = s.api.MessagesSendMultiMedia(ctx, &tg.MessagesSendMultiMediaRequest{Silent: true, Peer: peerOf(channel), MultiMedia: files})
			}
			return err
		})
		if err == nil {
			b.feed.noteSent(u)
			b.noteAutoDelete(u)
			return s.postsIn(u, list), nil
		}
		if errpolicy.MayPass(err) && !errpolicy.IsStillPosting(err) {
			for _, f := range list {
				b.other.noteOwn(f)
			}
		}
		if errpolicy.KindOf(err) != errpolicy.KindReference {
			break
		}
	}
	return nil, asFileError(err, errpolicy.KindServerError, errpolicy.KindTimeout) // Telegram has answered a moment ago
}

// postsIn returns the posts in a response. It notes for each whether this process has made it.
func (s sentFiles) postsIn(u tg.UpdatesClass, list []teleplay.Forward) map[int64]teleplay.Post {
	posts := map[int64]teleplay.Post{}
	for _, f := range list {
		post, repeated := tgconv.SentPost(u, f.Random, f.Document)
		switch {
		case post.Message == 0:
			continue
		case repeated:
			s.bot.other.noteRepeated(f)
		default:
			s.bot.other.noteOwn(f)
		}
		posts[f.Random] = post
	}
	return posts
}

// asFileError gives errors of these kinds the code upstream_error.
func asFileError(err error, kinds ...errpolicy.Kind) error {
	if errors.As(err, new(*teleplay.Error)) || !slices.Contains(kinds, errpolicy.KindOf(err)) {
		return err
	}
	return fmt.Errorf("%w: %w", teleplay.Fail(teleplay.ErrUnavailable, "upstream_error", "Telegram reports an error for this file."), err)
}

// read reads messages of the person, and returns the posts for their files.
func (s sentFiles) read(ctx context.Context, list []teleplay.Forward) (files []tg.InputSingleMedia, err error) {
	ids := slicesx.Map(list, func(f teleplay.Forward) int32 { return f.Message })
	response, err := s.api.MessagesGetMessages(ctx, tgconv.InputMessages(ids))
	if err != nil {
		return nil, err
	}
	messages := map[int32]*tg.Message{}
	if found, ok := response.AsModified(); ok {
		for _, m := range tgconv.SortedMessages(found.GetMessages()) {
			if peer, ok := m.PeerID.(*tg.PeerUser); ok && peer.UserID == s.chat {
				messages[int32(m.ID)] = m
			}
		}
	}
	for _, f := range list {
		m := messages[f.Message]
		if m == nil {
			return nil, errpolicy.FileMissing()
		}
		if m.Noforwards || tgconv.IsSelfDestructing(m.Media) {
			return nil, errpolicy.ProtectedFile()
		}
		d, err := tgconv.FileOf(m)
		if err != nil || (f.Document != 0 && f.Document != d.ID) {
			return nil, errpolicy.FileMissing()
		}
		note := teleplay.PostNote{
			Sender:   s.chat,
			Document: d.ID,
			Owner:    s.chat,
			Message:  f.Message,
			Name:     f.Name,
			Library:  s.bot.connector.Library,
		}
		caption, kept := note.Caption(m.Message)
		files = append(files, tg.InputSingleMedia{
			Media:    d.Input(),
			RandomID: f.Random,
			Message:  caption,
			Entities: tgconv.FormattingOf(m, kept),
		})
	}
	return files, nil
}

// find finds the post of a person's file that an earlier request has made, if the response to that request was lost.
// Files are added to the library in the order of their posts, so the post is newer than those in the library. Only postponed
// files change this order, so the search begins a little earlier, and for such a file at f.After.
func (s sentFiles) find(ctx context.Context, f teleplay.Forward, ownOnly bool) (teleplay.Post, error) {
	channel, err := s.bot.storageChannel(ctx, s.api)
	if err != nil {
		return teleplay.Post{}, err
	}
	_, newest, err := s.bot.state.Newest(ctx)
	if err != nil {
		return teleplay.Post{}, err
	}
	after := max(0, newest-searchStep)
	if f.Postponed {
		after = min(after, f.After)
	}
	var unnoted []teleplay.Post
	post, err := findCopyAfter(ctx, s.api, channel, f.Document, after, func(p teleplay.Post) bool {
		if note, ok := p.Note(); ok {
			return note.Sender == s.chat && note.Message == f.Message && p.Message != newest && !(ownOnly && s.bot.connector.isForeign(p))
		}
		if p.Message > newest {
			unnoted = append(unnoted, p)
		}
		return false
	})
	if err != nil || post.Message != 0 || unnoted == nil {
		return post, err
	}
	return s.forwardAmong(ctx, f, unnoted)
}

// forwardAmong returns the post that an earlier version has made without a note. A post that is older than the
// message is the person's own, which they have forwarded to the bot.
func (s sentFiles) forwardAmong(ctx context.Context, f teleplay.Forward, unnoted []teleplay.Post) (teleplay.Post, error) {
	response, err := s.api.MessagesGetMessages(ctx, tgconv.InputMessages([]int32{f.Message}))
	if found, ok := response.(tg.ModifiedMessagesMessages); ok {
		for _, m := range tgconv.SortedMessages(found.GetMessages()) {
			if i := slices.IndexFunc(unnoted, func(p teleplay.Post) bool { return p.Date.Unix() >= int64(m.Date) }); i >= 0 {
				return unnoted[i], nil
			}
		}
	}
	return teleplay.Post{}, err
}
