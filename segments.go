package teleplay

const (
	// MaxSegments is the largest number of posts that one file can have.
	MaxSegments = 256
	// SegmentSize is the size of the segments of an upload that is too large for one post.
	SegmentSize = 512 << 20
	// MaxSegmentedSize is the size of the largest file: 128 GiB.
	MaxSegmentedSize = MaxSegments * SegmentSize
)

// Segment is one of the posts in the storage channel that hold the bytes of a file. Each segment has its own
// chunks, so the last chunk of any segment may be short.
type Segment struct {
	Message  int32
	Document int64 // Telegram's id of the segment's content; 0 = unknown
	Size     int64
}

// SegmentPlace says to which file a post belongs. The zero value means that the post has a whole file.
type SegmentPlace struct {
	Number int   // 1 = the first segment
	Count  int   // number of the file's segments
	Set    int64 // random and above 0; the same for all segments of the file
}
