package config

import "strconv"

// pictures is the setting for the most pictures that a node converts at once.
type pictures struct {
	n   int
	set bool
}

func (v *pictures) UnmarshalText(b []byte) error {
	n, err := strconv.Atoi(string(b))
	return accept(v, pictures{n, true}, err == nil && n >= 0 && n <= 64, "must be a number of films from 0 to 64")
}

// PictureLimit returns the most pictures that this node converts at once, or nil if the trial of its encoder decides.
func (s *Settings) PictureLimit() *int {
	if s.ConvertPictures.set {
		return new(s.ConvertPictures.n)
	}
	return nil
}

// convertDiskSize is the most bytes of converted films on the disk.
type convertDiskSize int64

func (v *convertDiskSize) UnmarshalText(b []byte) error {
	n, err := parseSize(string(b))
	if err != nil {
		return err
	}
	return accept(v, convertDiskSize(n), n >= 256<<20, "is below 256MiB, which is too small for one film: write a size with its unit, like 2GiB")
}
