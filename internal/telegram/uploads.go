package telegram

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/postqueue"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	maxSmallUpload = 10 << 20 // Telegram has other methods for larger files
	// uploadTimeout is the time limit for joining a small file, and for a part that does not use the upload lanes.
	uploadTimeout = 25 * time.Second
	// joinTimePerPart is added to the time limit for joining. How long Telegram needs is not known; 2,000 MiB get 7 minutes.
	joinTimePerPart = 100 * time.Millisecond
	// While Telegram says that it is still making a post, an upload asks again after at most maxPostingPause. After
	// maxPostingTime the post counts as lost.
	maxPostingPause, maxPostingTime = 30 * time.Second, 10 * time.Minute
	// thumbnailTimeout is how long a file waits for the upload of its thumbnail.
	thumbnailTimeout = 5 * time.Second
)

// Uploads is the part of the main bot that sends files and posts to the storage channel.
type Uploads struct {
	bot   *MainBot
	lanes uploadLanes
	posts postqueue.Queue
}

// Uploads returns the part of the bot that sends files and posts to the storage channel.
func (b *MainBot) Uploads() *Uploads { return &b.uploads }

// PostInterval returns the pause between two posts that the bot has learned from flood waits; 0 = none.
func (u *Uploads) PostInterval() time.Duration { return u.posts.Interval() }

// partedFile is a file that goes to Telegram in parts.
type partedFile struct {
	id     int64
	name   string
	size   int64
	urgent bool // whether it is a backup or a thumbnail, whose parts go before those of uploads
}

func partsOf(u teleplay.ResumableUpload) partedFile {
	return partedFile{id: u.Random, name: u.Name, size: u.Size}
}

func (f partedFile) parts() int {
	return int((f.size + teleplay.UploadPartSize - 1) / teleplay.UploadPartSize)
}

// input names the file when all its parts have been sent.
func (f partedFile) input() tg.InputFileClass {
	if f.size > maxSmallUpload {
		return &tg.InputFileBig{ID: f.id, Parts: f.parts(), Name: f.name}
	}
	return &tg.InputFile{ID: f.id, Parts: f.parts(), Name: f.name}
}

func (f partedFile) request(part int, data []byte) bin.Encoder {
	if f.size > maxSmallUpload {
		return &tg.UploadSaveBigFilePartRequest{FileID: f.id, FilePart: part, FileTotalParts: f.parts(), Bytes: data}
	}
	return &tg.UploadSaveFilePartRequest{FileID: f.id, FilePart: part, Bytes: data}
}

func joinTimeout(parts int) time.Duration {
	return uploadTimeout + time.Duration(parts)*joinTimePerPart
}

// upload sends the bytes of a backup or a thumbnail to Telegram.
func (u *Uploads) upload(ctx context.Context, name string, content *io.SectionReader) (tg.InputFileClass, error) {
	f := partedFile{id: rand.Int64(), name: name, size: content.Size(), urgent: true}
	if f.size > teleplay.MaxUploadSize {
		return nil, fmt.Errorf("upload %s: %d bytes are more than Telegram accepts from a bot", name, f.size)
	}
	g, sending := errgroup.WithContext(ctx)
	g.SetLimit(maxUploadWindow / teleplay.UploadPartSize)
	for i := 0; i < f.parts() && sending.Err() == nil; i++ {
		g.Go(func() error {
			offset := int64(i) * teleplay.UploadPartSize
			part := make([]byte, min(teleplay.UploadPartSize, f.size-offset))
			if _, err := io.ReadFull(io.NewSectionReader(content, offset, teleplay.UploadPartSize), part); err != nil {
				return fmt.Errorf("upload %s: %w", name, err)
			}
			return u.savePart(sending, f, i, part)
		})
	}
	return f.input(), cmp.Or(g.Wait(), ctx.Err())
}

// SaveParts sends the bytes of an upload that follow u.Received. They are whole parts, or the end of the file. Many
// goroutines may send parts of the same upload, in any order. SaveParts waits for room in the window, repeats a part
// after a lost connection or a short flood wait, and does not use data after it has returned.
func (b *MainBot) SaveParts(ctx context.Context, u teleplay.ResumableUpload, data []byte) error {
	var g errgroup.Group
	for i, part := range slices.Collect(slices.Chunk(data, teleplay.UploadPartSize)) {
		g.Go(func() error {
			return b.uploads.savePart(ctx, partsOf(u), int(u.Received/teleplay.UploadPartSize)+i, part)
		})
	}
	return g.Wait()
}

// JoinParts makes a document from the parts of an upload. It fails with a PartMissingError if Telegram names a part
// that it lacks, and with ErrPartsLost if it refuses the parts for another reason. It leaves out a thumbnail that
// Telegram does not take.
func (b *MainBot) JoinParts(ctx context.Context, u teleplay.ResumableUpload) (joined teleplay.UploadedDocument, err error) {
	_, newest, err := b.state.Newest(ctx)
	if err != nil {
		return joined, err
	}
	thumbnail := b.uploads.uploadThumbnail(ctx, u.Thumbnail)
	err = b.callWithin(ctx, maxCallTime+joinTimeout(partsOf(u).parts()), "join the parts of a file", func(ctx context.Context, api *tg.Client) error {
		channel, err := b.storageChannel(ctx, api)
		if err != nil {
			return err
		}
		join := func(thumbnail tg.InputFileClass) (tg.MessageMediaClass, error) {
			file := tgconv.AsDocument(partsOf(u).input(), u.Name, u.MIME)
			file.Thumb = thumbnail
			return api.MessagesUploadMedia(ctx, &tg.MessagesUploadMediaRequest{Peer: peerOf(channel), Media: file})
		}
		media, err := join(thumbnail)
		if thumbnail != nil && errpolicy.IsRefusal(err) { // Telegram does not say which of the two files it means
			media, err = join(nil)
		}
		if err != nil {
			return cmp.Or(errpolicy.LostParts(err, partsOf(u).parts()), err)
		}
		d, err := tgconv.FileOf(&tg.Message{Media: media})
		if err != nil {
			return err
		}
		at, ok := d.Location.(*tg.InputDocumentFileLocation)
		if !ok || d.Size != u.Size || isConvertedGIF(u, media) {
			return uploadChanged(u)
		}
		joined = teleplay.UploadedDocument{
			ID:         d.ID,
			AccessHash: at.AccessHash,
			Reference:  at.FileReference,
			DC:         d.DC,
			Thumb:      d.Thumb != nil,
			After:      newest,
		}
		return nil
	})
	return joined, err
}

// uploadThumbnail returns nil if there is no thumbnail, or if Telegram does not take it quickly.
func (u *Uploads) uploadThumbnail(ctx context.Context, jpeg []byte) tg.InputFileClass {
	if len(jpeg) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, thumbnailTimeout)
	defer cancel()
	file, err := u.upload(ctx, "thumbnail.jpg", io.NewSectionReader(bytes.NewReader(jpeg), 0, int64(len(jpeg)))) // Telegram ignores other extensions
	if err != nil {
		return nil
	}
	return file
}

// PostDocument posts the document of an upload in the storage channel, or finds the post that an earlier call has
// made. It waits for its turn among all posts, for short flood waits, and up to maxPostingTime for an earlier call that
// Telegram is still running. It fails with ErrPartsLost if there is no post and Telegram refuses to make one.
func (b *MainBot) PostDocument(ctx context.Context, u teleplay.ResumableUpload) (teleplay.Stored, error) {
	return b.uploads.postOrFind(ctx, repost.Draft{Random: u.Random, Document: repost.Document{UploadedDocument: u.Document}}, u.Caption())
}

func (u *Uploads) postOrFind(ctx context.Context, d repost.Draft, caption string) (teleplay.Stored, error) {
	end := time.Now().Add(maxPostingTime)
	for try := 0; ; try++ {
		post, posting, err := u.post(ctx, d, caption)
		if err == nil && post.Message == 0 {
			post, err = u.findPost(ctx, d)
		}
		switch {
		case err != nil || post.Message != 0:
			return storedOf(post), err
		case !posting || time.Now().After(end):
			return teleplay.Stored{}, teleplay.ErrPartsLost
		}
		if err := sleep.For(ctx, sleep.Backoff(try, time.Second, maxPostingPause)); err != nil {
			return teleplay.Stored{}, err
		}
	}
}

// post asks Telegram for the post of an upload. made is the zero value if the response has none.
func (u *Uploads) post(ctx context.Context, file repost.Draft, caption string) (made teleplay.Post, posting bool, err error) {
	b, d := u.bot, file.Document
	var media tg.InputMediaClass = &tg.InputMediaDocument{ID: &tg.InputDocument{ID: d.ID, AccessHash: d.AccessHash, FileReference: d.Reference}}
	if d.Photo {
		media = &tg.InputMediaPhoto{ID: &tg.InputPhoto{ID: d.ID, AccessHash: d.AccessHash, FileReference: d.Reference}}
	}
	post := func(ctx context.Context, api *tg.Client) error {
		channel, err := b.storageChannel(ctx, api)
		if err != nil {
			return err
		}
		sent, err := api.MessagesSendMedia(ctx, &tg.MessagesSendMediaRequest{
			Silent:   true,
			Peer:     peerOf(channel),
			RandomID: file.Random,
			Message:  caption,
			Media:    media,
		})
		b.noteAutoDelete(sent)
		made, _ = tgconv.SentPost(sent, file.Random, d.ID)
		posting = errpolicy.IsStillPosting(err)
		if errpolicy.IsDocumentOutdated(err) {
			return nil
		}
		return err
	}
	for range maxUploadTries {
		err = u.posts.PostLater(ctx, func() error { return b.callOnce(ctx, "post an uploaded file", post) })
		if do := errpolicy.Decide(err); do.Kind != errpolicy.KindFlood || do.Wait > postqueue.MaxShortWait {
			break
		}
	}
	return made, posting, err
}

// FindPost returns the id of the post that has the document of an upload; 0 = there is none.
func (u *Uploads) FindPost(ctx context.Context, d teleplay.UploadedDocument) (message int32, err error) {
	post, err := u.findPost(ctx, repost.Draft{Document: repost.Document{UploadedDocument: d}})
	return post.Message, err
}

func (u *Uploads) findPost(ctx context.Context, d repost.Draft) (post teleplay.Post, err error) {
	err = u.bot.callOnce(ctx, "find the post of an uploaded file", func(ctx context.Context, api *tg.Client) error {
		channel, err := u.bot.storageChannel(ctx, api)
		if err != nil {
			return err
		}
		post, err = findCopyAfter(ctx, api, channel, d.Document.ID, d.Document.After, func(p teleplay.Post) bool {
			note, _ := p.Note()
			return note.Key == d.Key // several files that move can have the same document
		})
		return err
	})
	return post, err
}
