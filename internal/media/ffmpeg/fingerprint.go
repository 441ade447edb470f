package ffmpeg

import (
	"fmt"
	"os"
	"path/filepath"
)

// Fingerprint returns a text that changes when ffmpeg is upgraded or replaced.
func (p *Programs) Fingerprint() string {
	a := p.Abilities()
	return fmt.Sprintln(describeFile(p.ffmpeg), a.Version, a.ToneMap)
}

// Fingerprint returns a text that changes when vips is upgraded or replaced, or gets a library for a format.
func (v *Vips) Fingerprint(t PhotoTrial) string {
	return fmt.Sprintln(describeFile(v.path), t.HEIC == nil, t.AVIF == nil)
}

// describeFile returns the real path, the size and the date of a program.
func describeFile(path string) string {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	info, err := os.Stat(path)
	if err != nil {
		return path
	}
	return fmt.Sprintln(path, info.Size(), info.ModTime().Unix())
}
