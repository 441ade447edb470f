package convert

import (
	"cmp"
	"slices"
)

// Status says what one node can convert and what it is converting. Nodes send it to each other as JSON.
type Status struct {
	FFmpeg    string      `json:"ffmpeg"`   // its version
	Encoder   string      `json:"encoder"`  // "" = none
	ToneMap   bool        `json:"tone_map"` // it maps HDR to ordinary colours
	Speed     float64     `json:"speed"`    // see ffmpeg.Abilities
	Pictures  int         `json:"pictures"` // the most pictures at once
	DiskBytes int64       `json:"disk_bytes"`
	Jobs      []JobStatus `json:"jobs"`
	Counts    Counts      `json:"-"`
}

// JobStatus describes one job.
type JobStatus struct {
	File      int32  `json:"file"`
	Version   string `json:"version"`
	Picture   bool   `json:"picture"` // false = the picture is copied
	Viewers   int    `json:"viewers"`
	Processes int    `json:"processes"`
}

// Counts are the numbers of events since the node has started.
type Counts struct {
	Runs, Failed int64 // runs that have started, and those that have failed
	Segments     int64 // complete fragments; the name is part of the public API
	Refused      int64 // requests, because of a limit
}

// count takes jobs.mu itself.
func (all *jobs) count(n *int64) {
	all.mu.Lock()
	defer all.mu.Unlock()
	*n++
}

// Status returns nil if this node has no ffmpeg.
func (s *Service) Status() *Status {
	if s.o.Start == nil {
		return nil
	}
	a, all := s.o.Abilities(), s.jobs
	status := &Status{FFmpeg: a.Version, Encoder: a.Encoder, ToneMap: a.ToneMap, Speed: a.Speed, Pictures: s.pictureLimit(), Jobs: []JobStatus{}}
	all.mu.Lock()
	defer all.mu.Unlock()
	status.DiskBytes, status.Counts = all.store.used, all.counts
	for _, j := range all.byKey {
		status.Jobs = append(status.Jobs, JobStatus{j.file, j.key.version.String(), j.convertsPicture(), len(j.viewers), len(j.runs)})
	}
	slices.SortFunc(status.Jobs, func(a, b JobStatus) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Version, b.Version))
	})
	return status
}
