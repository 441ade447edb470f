package peer

import (
	"bytes"
	"math/bits"
	"strconv"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	rootPath   = "/peer/v1"
	chunksPath = rootPath + "/chunks/"
	// maxExtents is the number of extents in a file of the maximum size.
	maxExtents = teleplay.MaxFileSize / teleplay.ChunkSize / extentChunks
)

// chunkQuery contains the parameters of a request for chunks of one extent. All requested chunks
// are 1 MiB long, except the last one, which may be the end of the file.
type chunkQuery struct {
	post   posts.Key
	extent uint16 // index of the extent in the file
	wanted uint8  // the requested chunks: bit i for chunk i of the extent
	from   int    // offset in the extent of the byte that is needed first
	size   int    // length of the last requested chunk in bytes
	peek   bool   // whether the other node must send only chunks that it already has or is loading
}

// chunk returns the id of the chunk with number slot in the extent.
func (q chunkQuery) chunk(slot int) teleplay.ChunkID {
	return teleplay.ChunkID{Message: q.post.Number, Tag: q.post.Tag, Index: q.extent*extentChunks + uint16(slot)}
}

func (q chunkQuery) count() int { return bits.OnesCount8(q.wanted) }

// sizes returns for each chunk of the extent how many bytes are requested; 0 = the chunk is not
// requested.
func (q chunkQuery) sizes() (s [extentChunks]int) {
	for m := q.wanted; m != 0; m &= m - 1 {
		s[bits.TrailingZeros8(m)] = teleplay.ChunkSize
	}
	s[bits.Len8(q.wanted)-1] = q.size
	return s
}

// start returns which chunk of the extent must be sent first, and the byte of that chunk to begin
// with.
func (q chunkQuery) start() (slot, from int) {
	slot, from = q.from/teleplay.ChunkSize, q.from%teleplay.ChunkSize
	if q.wanted>>slot&1 == 0 || from >= q.sizes()[slot] {
		return bits.TrailingZeros8(q.wanted), 0
	}
	return slot, from
}

// append adds the path and the query of the request for chunks to b, for example
// /peer/v1/chunks/1000/3?want=f&from=131072.
func (q chunkQuery) append(b []byte) []byte {
	b = q.post.Append(append(b, chunksPath...))
	b = strconv.AppendUint(append(b, '/'), uint64(q.extent), 10)
	b = strconv.AppendUint(append(b, "?want="...), uint64(q.wanted), 16)
	b = strconv.AppendInt(append(b, "&from="...), int64(q.from), 10)
	if q.size != teleplay.ChunkSize {
		b = strconv.AppendInt(append(b, "&size="...), int64(q.size), 10)
	}
	if q.peek {
		b = append(b, "&peek=1"...)
	}
	return b
}

// parseQuery parses the path after chunksPath and the query of a request for chunks. It returns
// false if they are invalid.
func parseQuery(path []byte, args *fasthttp.Args) (q chunkQuery, ok bool) {
	post, number, ok := bytes.Cut(path, []byte("/"))
	q.extent = uint16(parseNumber(number, maxExtents-1))
	ok = ok && q.post.UnmarshalText(post) == nil && q.post.Valid() && parseNumber(number, maxExtents-1) >= 0
	if want := args.Peek("want"); len(want) == 1 {
		n, err := strconv.ParseUint(string(want), 16, extentChunks)
		q.wanted, ok = uint8(n), ok && err == nil && n > 0
	} else {
		ok = false
	}
	q.size = teleplay.ChunkSize
	if args.Has("size") {
		q.size = parseNumber(args.Peek("size"), teleplay.ChunkSize)
		ok = ok && q.size > 0
	}
	if args.Has("from") {
		q.from = parseNumber(args.Peek("from"), extentChunks*teleplay.ChunkSize-1)
		ok = ok && q.from >= 0
	}
	q.peek = string(args.Peek("peek")) == "1"
	return q, ok
}

// parseNumber returns the number in b, or -1 if b is not a number from 0 to highest.
func parseNumber(b []byte, highest int) int {
	n, err := fasthttp.ParseUint(b)
	if err != nil || n > highest {
		return -1
	}
	return n
}
