package receiver

import (
	"time"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Status is an upload as its client sees it.
type Status struct {
	teleplay.ResumableUpload
	// Offset is where a client continues that sends the file from its beginning to its end. It reaches Size only
	// together with File, so that the client asks again until the file is in the library.
	Offset       int64
	Missing      []teleplay.Range // the parts that Telegram lacks, ascending
	PostsLeft    int
	PostInterval time.Duration // 0 = no limit is known
	// ReceivedHash is the fingerprint.Hash of the parts that are not missing, by which a client sees whether they are from
	// its version of the file; "" = unknown, or there are none. It is set only if the upload was begun again.
	ReceivedHash string
}

// Status returns the status of an upload from the catalog, with the progress that the catalog does not have yet.
func (r *Receiver) Status(u teleplay.ResumableUpload) Status {
	status := r.currentStatus(u)
	status.ReceivedHash = status.hashOfReceived(u.Parts)
	return status
}

// hashOfReceived returns "" unless parts, which are in order, has each one that is not missing.
func (s Status) hashOfReceived(parts []fingerprint.Part) string {
	var sums []fingerprint.Sum
	missing, received := s.Missing, s.Size
	for _, r := range missing {
		received -= r.Length
	}
	for _, p := range parts {
		offset := int64(p.Index) * partSize
		for len(missing) > 0 && missing[0].End() <= offset {
			missing = missing[1:]
		}
		if len(missing) == 0 || offset < missing[0].Start {
			sums = append(sums, p.Sum)
		}
	}
	if len(sums) == 0 || int64(len(sums))*partSize < received {
		return ""
	}
	return fingerprint.Hash(sums)
}

func (r *Receiver) currentStatus(u teleplay.ResumableUpload) Status {
	r.mu.Lock()
	s := r.sessions[sessionKey{u.User, u.ID}]
	r.mu.Unlock()
	if s != nil && u.File == 0 {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.state != nil && s.state.File == 0 {
			return r.status(s.state)
		}
	}
	return r.status(newState(u))
}

func (r *Receiver) status(u *state) Status {
	status := u.status()
	if len(status.Missing) > 0 {
		status.Offset += r.buffers.kept(u.partKey(status.Offset))
	}
	status.PostInterval = r.o.PostInterval()
	return status
}
