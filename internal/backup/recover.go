package backup

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Library has the methods of the catalog that Recover uses.
type Library interface {
	ComparePosts(ctx context.Context, first, last int32, files []teleplay.Post) (unknown []teleplay.Post, err error)
	AddRecovered(ctx context.Context, files []teleplay.Recovered, admin int64) (isNew []bool, err error)
	HasDocument(ctx context.Context, person, document int64) (isUser, has bool, err error)
	// MarkOnceAttached notes that these stored files were attached. No rating opens them to a child.
	MarkOnceAttached(ctx context.Context, messages []int32) error
}

// Recovery compares a library with all posts of its channel.
type Recovery struct {
	Channel RecoveryChannel
	Library Library
	Admin   int64 // Telegram id of the person who gets the files whose senders are not known; 0 = the first user
	// Received are the messages with files that people have sent to the bot, oldest first. A post of an earlier
	// version does not say who has sent its file, but such a message has the same Telegram document.
	Received []teleplay.Update
	From     int32 // the first post to read
	AddFrom  int32 // only posts from this id on become files
	// Made is when the restored backup was made. A file can be posted before that, and added after it. So a recent
	// post below AddFrom also becomes a file, if it has a teleplay.PostNote and its owner lacks the file.
	Made time.Time
	// Replaced has the owners' Telegram ids by their posts, for the files of a library that the restored one replaces.
	// These posts become files, too. Its attached posts stay attached: see catalog.Reader.Owners.
	Replaced map[int32]int64
	// Progress is called after each step, when all posts up to the id done have been read.
	Progress func(done, all int32) error
	// Checkpoint is called before Progress, unless it is nil. An interrupted run can continue with From = done + 1.
	// done stays before the first segment of each file that still lacks others.
	Checkpoint func(done int32) error
}

// Result says what a Recovery has found.
type Result struct {
	WithSender, WithoutSender int // how many files were added; those without a sender are attached
	Repaired                  int // how many posts have replaced the lost post of a file
	// NotInChannel are files that users have sent and that the bot has handled, but that they do not have now.
	// Somebody has deleted them for good, or the bot has refused them.
	NotInChannel []teleplay.Update
	Incomplete   []IncompleteFile // their posts stay in the channel, and become no files
	NewestPost   int32            // the highest id of a post that exists
}

// Run marks the files whose posts are gone as missing, and makes files of the posts that have none. These are
// attached files, unless the bot has provably made their posts.
func (r Recovery) Run(ctx context.Context) (Result, error) {
	var result Result
	newest, err := NewestPost(ctx, r.Channel)
	if err != nil {
		return result, err
	}
	senders := senders{library: r.Library, unused: map[int64][]teleplay.Update{}}
	senders.forwards = sync.OnceValues(func() (*forwards, error) { return r.readForwards(ctx, newest) })
	for _, u := range r.Received {
		senders.unused[u.Media.Document] = append(senders.unused[u.Media.Document], u)
	}
	sets := segmentSets{}
	for first := max(r.From, 1); first <= newest; first += postsPerRequest {
		last := min(newest, first+postsPerRequest-1)
		if err := r.step(ctx, first, last, &senders, sets, &result); err != nil {
			return result, err
		}
		if done := sets.before(last); r.Checkpoint != nil && done > 0 {
			if err := r.Checkpoint(done); err != nil {
				return result, err
			}
		}
		if err := r.Progress(last, newest); err != nil {
			return result, err
		}
	}
	result.Incomplete = sets.incomplete()
	result.NotInChannel, err = senders.withoutFile(ctx)
	return result, err
}

func (r Recovery) step(ctx context.Context, first, last int32, senders *senders, sets segmentSets, result *Result) error {
	posts, err := readRange(ctx, r.Channel, first, last)
	if err != nil {
		return err
	}
	if len(posts) > 0 {
		result.NewestPost = posts[len(posts)-1].Message
	}
	peoples := &peoplesPosts{channel: r.Channel, first: first, last: last, posts: slices.Clone(posts)}
	posts = slices.DeleteFunc(posts, func(p teleplay.Post) bool { return p.Media == nil })
	unknown, err := r.Library.ComparePosts(ctx, first, last, posts)
	if err != nil {
		return err
	}
	nearby := slicesx.Map(posts, func(p teleplay.Post) teleplay.Update { return p.Update })
	var files []teleplay.Recovered
	documents := map[int64]bool{}
	add := func() error {
		defer func() { files, documents = nil, map[int64]bool{} }()
		if len(files) == 0 {
			return nil
		}
		isNew, err := r.Library.AddRecovered(ctx, files, r.Admin)
		for i, f := range files {
			switch {
			case err != nil:
			case f.File.Address.Attached:
				if isNew[i] {
					result.WithoutSender++
				}
			case !isNew[i]:
				result.Repaired++
			default:
				result.WithSender++
			}
		}
		return err
	}
	for _, p := range posts {
		known := !slices.ContainsFunc(unknown, func(u teleplay.Post) bool { return u.Message == p.Message })
		if set := sets.add(p, known, r.Replaced[p.Message]); set != nil {
			if file, ok, err := r.fileOfSet(ctx, set); err != nil {
				return err
			} else if ok {
				files = append(files, file)
			}
			continue
		}
		if known || isServicePost(p) {
			continue
		}
		if documents[p.Media.Document] { // take asks the library which people have this document, so the earlier post is added first
			if err := add(); err != nil {
				return err
			}
		}
		documents[p.Media.Document] = true
		if lacking, err := r.lacks(ctx, p); err != nil {
			return err
		} else if !lacking {
			continue
		}
		file, err := r.fileOfPost(ctx, p, senders, peoples, nearby)
		if err != nil {
			return err
		}
		files = append(files, file)
	}
	if err := add(); err != nil {
		return err
	}
	return r.markOnceAttached(ctx, posts)
}

// fileOfPost decides whether a post becomes a stored file or an attached one.
func (r Recovery) fileOfPost(ctx context.Context, p teleplay.Post, s *senders, peoples *peoplesPosts, nearby []teleplay.Update) (teleplay.Recovered, error) {
	if owner := r.Replaced[-p.Message]; owner != 0 {
		return peoples.file(ctx, p, owner)
	}
	owner := r.Replaced[p.Message]
	isOwn := owner != 0 || ingest.IsOwnPost(p)
	sent, err := s.take(ctx, p, isOwn)
	if err == nil && !isOwn && sent.Message == 0 {
		return peoples.file(ctx, p, 0)
	}
	file := recoveredFile(p, sent, nearby)
	if sent.Message != 0 {
		file.ReadsAs = ingest.ReadMessage(sent, r.sentAround(sent))
	} else {
		file.ReadsAs = ingest.ReadOwnPost(p, nearby)
	}
	return withOwner(file, owner), err
}

// sentAround returns the files that the sender of a message has sent to the bot just before and after it.
func (r Recovery) sentAround(sent teleplay.Update) []teleplay.Update {
	i, _ := slices.BinarySearchFunc(r.Received, sent, func(a, b teleplay.Update) int { return cmp.Compare(a.Message, b.Message) })
	around := r.Received[max(0, i-ingest.NearbyPosts):min(len(r.Received), i+1+ingest.NearbyPosts)]
	return slices.DeleteFunc(slices.Clone(around), func(u teleplay.Update) bool { return u.From.ID != sent.From.ID })
}

// withOwner returns the file with the owner from Recovery.Replaced; 0 = it keeps the one from its post.
func withOwner(file teleplay.Recovered, owner int64) teleplay.Recovered {
	if owner != 0 && owner != file.Owner {
		file.Owner, file.Folders = owner, nil
	}
	return file
}

// isServicePost reports whether a post has a backup or the file of a live check. A sender's caption can begin with
// the same words, but then the post has a note.
func isServicePost(p teleplay.Post) bool {
	_, hasNote := p.Note()
	return !hasNote && p.Uploader() == 0 && ingest.IsOwnPost(p)
}

// maxAddDelay is how long after its post a file may be added: an upload or a postponed file is tried for a day.
const maxAddDelay = 25 * time.Hour

// lacks reports whether a post that belongs to no file must become one.
func (r Recovery) lacks(ctx context.Context, p teleplay.Post) (bool, error) {
	if owner, wasAttached := r.Replaced[-p.Message]; wasAttached && r.Replaced[p.Message] == 0 {
		return owner != 0, nil
	}
	if p.Message >= r.AddFrom || r.Replaced[p.Message] != 0 {
		return true, nil
	}
	note, ok := p.Note()
	if !ok || r.Made.IsZero() || r.Made.Sub(p.Date) > maxAddDelay {
		return false, nil
	}
	_, has, err := r.Library.HasDocument(ctx, note.Owner, note.Document)
	return !has, err
}

// recoveredFile describes the file of a post. sent is the message to the bot that it came from, or the zero value.
func recoveredFile(p teleplay.Post, sent teleplay.Update, nearby []teleplay.Update) teleplay.Recovered {
	u := p.Update
	if sent.Message != 0 {
		u.Message, u.Date = sent.Message, sent.Date // both are in the name of a file that has no name of its own
	}
	note, hasNote := p.Note()
	if hasNote {
		u.Text, sent.From.ID = sent.Text, note.Sender
		if media := *u.Media; note.Name != "" && media.FileName != "" { // the kind of a file depends on its whole name
			media.FileName = note.Name
			u.Media = &media
		}
	} else if uploader := p.Uploader(); uploader != 0 && sent.Message == 0 {
		u.Text, sent.From.ID = "", uploader
	}
	file := teleplay.Recovered{
		Upload:  ingest.UploadAmong(u, teleplay.Stored{Message: p.Message, Date: p.Date}, nearby),
		Sender:  sent.From,
		Owner:   note.Owner,
		Folders: note.Folders,
		Shared:  note.Shared,
		Hash:    note.Hash,
	}
	file.File.Name = cmp.Or(note.Name, file.File.Name)
	file.Chat, file.Source = sent.From.ID, sent.Message
	return file
}

// usualDelay is how long after a message its post is made, unless the node was off or Telegram made it wait.
const usualDelay = time.Minute

// senders finds the message to the bot that the file of a post came from.
type senders struct {
	library Library
	unused  map[int64][]teleplay.Update // by their documents
	last    int32                       // the highest id of a message that take has returned
	// forwards reads the channel a second time, which only a post without a note that was also sent to the bot needs.
	forwards func() (*forwards, error)
}

// take returns the message that the file of a post came from, or the zero value. The post's note names it. Without a
// note, take must choose among the messages with the same document. The bot has forwarded none from strangers, and
// usually none from people who had the document already. It forwards messages in their order, and usually at once.
// Unless the post is known to be the bot's own, only a message counts that the bot has provably forwarded.
func (s *senders) take(ctx context.Context, p teleplay.Post, isOwn bool) (teleplay.Update, error) {
	document := p.Media.Document
	note, hasNote := p.Note()
	best, bestRank := -1, 0
	for i, u := range s.unused[document] {
		if u.Date.After(p.Date) {
			break
		}
		if hasNote && (u.From.ID != note.Sender || u.Message != note.Message) {
			continue
		}
		isUser, has, err := s.library.HasDocument(ctx, u.From.ID, document)
		if err != nil {
			return teleplay.Update{}, err
		}
		if !isOwn {
			if forwards, err := s.forwards(); err != nil {
				return teleplay.Update{}, err
			} else if !forwards.made(p, u, has) {
				continue
			}
		}
		rank := 1
		for _, sign := range []bool{!has, isUser, p.Date.Sub(u.Date) < usualDelay, u.Message > s.last} { // the strongest sign is first
			rank *= 2
			if sign {
				rank++
			}
		}
		if rank > bestRank {
			best, bestRank = i, rank
		}
	}
	if best < 0 {
		return teleplay.Update{}, nil
	}
	u := s.unused[document][best]
	s.unused[document] = slices.Delete(s.unused[document], best, best+1)
	s.last = max(s.last, u.Message)
	return u, nil
}

// withoutFile returns the users' messages before the last one that take has returned, whose documents their senders do not
// have. The bot has not finished the later messages, so the node will handle those.
func (s *senders) withoutFile(ctx context.Context) (list []teleplay.Update, err error) {
	for _, u := range slices.Concat(slices.Collect(maps.Values(s.unused))...) {
		if u.Message > s.last {
			continue
		}
		isUser, has, err := s.library.HasDocument(ctx, u.From.ID, u.Media.Document)
		if err != nil {
			return nil, err
		}
		if isUser && !has {
			list = append(list, u)
		}
	}
	slices.SortFunc(list, func(a, b teleplay.Update) int { return cmp.Compare(a.Message, b.Message) })
	return list, nil
}
