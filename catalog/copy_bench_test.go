package catalog_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// benchBackup compares the time of a backup of the large library with that of the small one. An upload
// meanwhile may wait only for a small part of the backup.
func benchBackup(b *testing.B, limits *ratioLimits, large, small benchLibrary) {
	var baseline []time.Duration
	for range 5 {
		took, _, _ := timeBackup(b, small)
		baseline = append(baseline, took)
	}
	slices.Sort(baseline)
	took, longestUpload, size := timeBackup(b, large)
	b.ReportMetric(took.Seconds(), "backup-s")
	b.ReportMetric(float64(size)/1e6, "backup-MB")
	b.ReportMetric(float64(longestUpload)/1e6, "longest-upload-ms")
	limits.check(b, "x-small", took.Seconds()/baseline[2].Seconds(), 152)
	limits.check(b, "upload/backup", longestUpload.Seconds()/took.Seconds(), 0.1)
}

// timeBackup measures how long a backup of a library takes with its compression and encryption, and the longest
// time that an upload takes meanwhile.
func timeBackup(b *testing.B, l benchLibrary) (took, longestUpload time.Duration, size int) {
	var file bytes.Buffer
	began, done := time.Now(), make(chan error, 1)
	go func() { done <- backup.Write(b.Context(), &file, l.db, backup.Key{}, teleplay.CopyInfo{}, b.TempDir()) }()
	for next := time.Tick(100 * time.Millisecond); ; {
		select {
		case err := <-done:
			if err != nil {
				b.Fatal(err)
			}
			return time.Since(began), longestUpload, file.Len()
		case <-next:
			start := time.Now()
			if err := l.upload(); err != nil {
				b.Error(err)
			}
			longestUpload = max(longestUpload, time.Since(start))
		}
	}
}
