package teleplay

import (
	"fmt"
	"iter"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/posts"
)

const (
	// ChunkSize is the size of a chunk in bytes: 1 MiB. It follows from a rule of Telegram: a
	// request upload.getFile may not cross a multiple of 1 MiB.
	ChunkSize = 1 << 20
	// PartSize is the size of a part of a chunk in bytes. A chunk has at most 64 parts, so the 64
	// bits of a uint64 can say which parts are missing.
	PartSize = 16 << 10
	// PartsPerChunk is the number of parts in a full chunk.
	PartsPerChunk = ChunkSize / PartSize
	// ExtentChunks is the number of chunks in an extent: a group of consecutive chunks of a file
	// that the same node owns. The last extent of a file may have fewer chunks. A node loads up to
	// 8 chunks ahead of a player. In a cluster these 8 chunks often belong to several nodes, whose
	// bots then download them at the same time.
	ExtentChunks = 4
	// MaxFileSize is the size in bytes of the largest file in one post, and so of the largest
	// segment. Telegram stores no larger files. The last chunk of such a file has index 4095.
	MaxFileSize = 4 << 30
)

// ChunkID identifies a chunk by its post and its number in the post's file. For a file of the library, which
// may have several posts, File.ChunkAt returns it. The bytes of a chunk never
// change. Nodes send ChunkIDs to each other as JSON, so the names in the field tags must not
// change.
type ChunkID struct {
	Message int32  `json:"Message"` // the post's number: above 0 the id of its message in the storage channel
	Index   uint16 `json:"Index"`   // number of the chunk in its file; 0 = the first MiB
	// Tag tells apart posts that have got the same negative number; see package internal/posts.
	Tag uint16 `json:"Tag,omitempty"`
}

// Key returns the key of the chunk's post.
func (id ChunkID) Key() posts.Key { return posts.Key{Number: id.Message, Tag: id.Tag} }

// Uint64 packs the ChunkID into one number: Index in the lower 16 bits, Message in the next 32, then Tag.
// Nodes compute from this number which node owns a chunk. They also store the number on disk. So
// its format must not change.
func (id ChunkID) Uint64() uint64 {
	return uint64(id.Tag)<<48 | uint64(uint32(id.Message))<<16 | uint64(id.Index)
}

// UnpackChunkID returns the ChunkID that ChunkID.Uint64 packed.
func UnpackChunkID(u uint64) ChunkID {
	return ChunkID{Message: int32(uint32(u >> 16)), Index: uint16(u), Tag: uint16(u >> 48)}
}

// Offset returns the position of the chunk's first byte in the file.
func (id ChunkID) Offset() int64 { return int64(id.Index) * ChunkSize }

// Length returns the length of the chunk in bytes if its file has size bytes. All chunks of a file
// have ChunkSize bytes, except that the last one may be shorter. A chunk after the end of the file
// has length 0.
func (id ChunkID) Length(size int64) int {
	return int(min(max(size-id.Offset(), 0), ChunkSize))
}

// Extent returns the id of the first chunk in the extent that this chunk belongs to.
func (id ChunkID) Extent() ChunkID {
	id.Index -= id.Index % ExtentChunks
	return id
}

func (id ChunkID) String() string { return fmt.Sprintf("%v/%d", id.Key(), id.Index) }

// Parts returns the number of parts in a chunk of length bytes. The last part may be shorter than
// PartSize.
func Parts(length int) int { return (length + PartSize - 1) / PartSize }

// Chunk is a complete chunk of a file. Caches and readers share its bytes, so nobody may change
// them.
type Chunk struct {
	ID    ChunkID
	Bytes []byte
	// Sums has a checksum of 8 bytes for each part of the chunk; package cache/sum computes them. A
	// node stores a chunk without Sums only in memory, and does not send it to other nodes.
	Sums []byte
}

// Range is a range of bytes in a file: Length bytes from the offset Start. HTTP defines such ranges
// in RFC 9110 §14.
type Range struct {
	Start, Length int64
}

// End returns the offset of the first byte after the range.
func (r Range) End() int64 { return r.Start + r.Length }

// Chunks returns the ids of all chunks that overlap the range, in order. message is the id of the
// file's message in the storage channel. For a file of the library, use File.Chunks.
func (r Range) Chunks(message int32) iter.Seq[ChunkID] {
	return func(yield func(ChunkID) bool) {
		if r.Length <= 0 {
			return
		}
		for i := r.Start / ChunkSize; i <= (r.End()-1)/ChunkSize; i++ {
			if !yield(ChunkID{Message: message, Index: uint16(i)}) {
				return
			}
		}
	}
}

// Trim returns which bytes of the chunk id are in the range: from is the offset in the chunk of the
// first such byte, and to is the offset after the last one. Both are 0 if the chunk does not
// overlap the range.
func (r Range) Trim(id ChunkID) (from, to int) {
	start, end := id.Offset(), id.Offset()+ChunkSize
	lo, hi := max(r.Start, start), min(r.End(), end)
	if hi <= lo {
		return 0, 0
	}
	return int(lo - start), int(hi - start)
}

// Urgency says how soon a chunk is needed. A lower value means that the chunk is needed sooner.
type Urgency uint8

const (
	Urgent      Urgency = iota // a player is waiting for the chunk
	FirstWindow                // the chunk is loaded ahead of a player that has just begun to read
	ReadAhead                  // the chunk is loaded ahead of a player that has already read several chunks
	Prepare                    // the chunk is loaded in advance, because somebody will probably play the film soon
	HandOver                   // the chunk is copied to this node, because another node has offered it
	Fill                       // the chunk is stored on a disk for later, and uses only the time that all other chunks leave
)

// IsAhead reports whether the chunk is loaded ahead of a player.
func (u Urgency) IsAhead() bool { return u == FirstWindow || u == ReadAhead }

// ChunkClass says why a chunk is on a node's disk, and so how long it stays there.
type ChunkClass uint8

const (
	ClassRead   ChunkClass = iota // a client has read the chunk, or it was loaded ahead of one
	ClassFilled                   // the chunk was fetched for later, and no client has read it yet
	ClassKept                     // the chunk belongs to a file that somebody keeps at home
)

// Want is a request for one chunk, to Telegram or to another node. From, Urgency and Shared may
// change while the chunk is loading: the method Now returns their current values.
type Want struct {
	ID      ChunkID
	Size    int // size of the chunk in bytes
	From    int // offset in the chunk of the first byte that a player is waiting for
	Urgency Urgency
	// Ahead is FirstWindow or ReadAhead if this node has wanted the chunk as such before. It tells a player that has
	// caught up with its read-ahead from a seek.
	Ahead Urgency
	Peek  bool // true = the other node returns the chunk only if it has cached the chunk or is already loading it, and starts no download
	// Last is true for the last requests to other nodes: a player waits, and the usual sources of the
	// chunk are late or have failed. Such a request also goes to a node that has not responded before,
	// may wait longer for a new connection, and also reads a disk that has been too slow.
	Last bool
	// Shared is true if another node has asked this node for the chunk. This node then does not
	// wait for a third node to download it.
	Shared bool
	// Listed is true if the inventory says that the other node has the chunk on its disk. The answer
	// to such a Peek is worth waiting for.
	Listed bool
	// Asker is the id of the node that has asked this node for the chunk; "" = none or unknown.
	Asker string

	// state has the current values of From, Urgency and Shared. All copies of this Want have the
	// same state. nil = the Want never changes.
	state *atomic.Pointer[wantState]
}

// wantState has the values of a Want that can change. A wantState is never edited: to change a
// Want, Changeable's function stores a new wantState and then closes the channel replaced of the
// old one.
type wantState struct {
	from     int
	urgency  Urgency
	shared   bool
	replaced chan struct{}
}

// Changeable returns a copy of w that can change, and a function that changes it. The function
// takes a Want with the new From, Urgency and Shared. After that, the method Now of the returned
// Want and of all its copies returns these values. Any goroutine may use the Want and the function.
func (w Want) Changeable() (Want, func(Want)) {
	w.state = new(atomic.Pointer[wantState])
	change := func(to Want) {
		before := w.state.Swap(&wantState{to.From, to.Urgency, to.Shared, make(chan struct{})})
		if before != nil {
			close(before.replaced)
		}
	}
	change(w)
	return w, change
}

// Now returns the Want with the current values of From, Urgency and Shared. The channel changed is
// closed at their next change; then call Now again. changed is nil if the Want never changes.
func (w Want) Now() (now Want, changed <-chan struct{}) {
	if w.state == nil {
		return w, nil
	}
	s := w.state.Load()
	w.From, w.Urgency, w.Shared = s.from, s.urgency, s.shared
	return w, s.replaced
}

// Sink receives the parts of one chunk from one or more sources, such as Telegram and other nodes.
// Several goroutines may use it at the same time.
type Sink interface {
	// Missing returns the set of parts that the Sink still needs: bit i is set if part i is
	// missing.
	Missing() uint64
	// Put copies the parts in b into the Sink. The parameter part is the number of the first part
	// in b. b has only whole parts, but the last part of a chunk may be shorter than PartSize. Put
	// ignores parts that the Sink already has. If the node has given up loading the chunk, Put
	// ignores all parts.
	Put(part int, b []byte)
}

// Proven is a Sink that also accepts parts together with their checksums, from a disk or from
// another node. It stores these checksums instead of computing new ones.
type Proven interface {
	// PutProven is Sink.Put for parts whose checksums the caller has verified. sums has these
	// checksums, 8 bytes for each part in b.
	PutProven(part int, b, sums []byte)
}
