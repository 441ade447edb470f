package peer

import (
	"encoding/binary"
	"io"
	"runtime"
	"time"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Consecutive parts of a chunk are read and checked in growing pieces, from one part to
// maxReadParts parts.
const maxReadParts = 8

// receiveBuffer contains the memory for reading one response with chunks.
type receiveBuffer struct {
	data     [maxReadParts * teleplay.PartSize]byte
	sums     [extentChunks][teleplay.PartsPerChunk * sum.Size]byte
	received [extentChunks]uint64 // for each chunk, the parts that have arrived: bit i stands for part i
}

// readFrames reads the frames of a response until each requested chunk is complete or has failed.
func (r *request) readFrames(in *receiveBuffer, q chunkQuery, body io.Reader, hit bool) error {
	in.received = [extentChunks]uint64{}
	sizes := q.sizes()
	for unfinished := q.count(); unfinished > 0; {
		var head [frameHeaderSize]byte
		if _, err := io.ReadFull(body, head[:]); err != nil {
			return err
		}
		f, ok := readFrame(head[:], &sizes)
		if !ok {
			return errWrongData
		}
		if f.kind == frameProgress {
			r.reportProgress()
		}
		if f.kind == frameHeartbeat || f.kind == frameProgress {
			continue
		}
		target := r.fetches[f.slot]
		if f.kind == frameParts {
			if err := r.readParts(in, target, f, body, hit); err != nil {
				return err
			}
			continue
		}
		b := in.data[:f.length]
		if _, err := io.ReadFull(body, b); err != nil {
			return err
		}
		if f.kind == frameError {
			ms := min(binary.BigEndian.Uint32(b[2:]), uint32(time.Hour.Milliseconds()))
			target.finish(decodeError(int(binary.BigEndian.Uint16(b)), string(b[errorSize:]), time.Duration(ms)*time.Millisecond))
		} else {
			size := sizes[f.slot]
			sums := in.sums[f.slot][:teleplay.Parts(size)*sum.Size]
			if in.received[f.slot] != 1<<teleplay.Parts(size)-1 || int(binary.BigEndian.Uint32(b[sum.Size:])) != size ||
				binary.BigEndian.Uint64(b) != sum.Chunk(target.want.ID, size, sums) {
				return errWrongData
			}
			target.finish(nil)
		}
		sizes[f.slot] = 0
		unfinished--
	}
	// The connection to the other node can be reused only after the response body was read to its
	// end.
	if n, err := body.Read(in.data[:1]); n != 0 || err != io.EOF {
		return errWrongData
	}
	return nil
}

// readParts reads a run of consecutive parts of a chunk. It begins with single parts, because a
// player may wait for the first ones.
func (r *request) readParts(in *receiveBuffer, target *fetch, f frame, body io.Reader, hit bool) error {
	from, to, start := int(f.part), int(f.part)+int(f.parts), time.Now()
	sums := in.sums[f.slot][from*sum.Size : to*sum.Size]
	if _, err := io.ReadFull(body, sums); err != nil {
		return err
	}
	for at := from; at < to; {
		n := min(max(at-from, 1), maxReadParts, to-at)
		piece := in.data[:runLength(at, at+n, target.want.Size)]
		if _, err := io.ReadFull(body, piece); err != nil {
			return err
		}
		if !sum.PutProven(target.sink, target.want.ID, at, piece, in.sums[f.slot][at*sum.Size:]) {
			return errWrongData
		}
		if !r.gotPart {
			r.gotPart = true
			r.firstPartArrived(hit)
			// Let the goroutine that waits for the first part of the chunk run now. Otherwise the
			// following parts of the chunk keep the processor busy.
			runtime.Gosched()
		}
		at += n
	}
	r.peer.addTransfer(runLength(from, to, target.want.Size), time.Since(start))
	in.received[f.slot] |= (1<<f.parts - 1) << f.part
	return nil
}

// noEOFReader turns io.EOF into io.ErrUnexpectedEOF. Each response of another node says where it
// ends, so the end of the connection is never the regular end of a response.
type noEOFReader struct{ io.Reader }

func (r noEOFReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if err == io.EOF {
		err = io.ErrUnexpectedEOF
	}
	return n, err
}
