package config

import "time"

type onOff bool

func (v *onOff) UnmarshalText(b []byte) error {
	return accept(v, string(b) == "on", string(b) == "on" || string(b) == "off", "must be on or off")
}

// keepSize is the setting for the disk space of kept files.
type keepSize struct {
	n   int64
	set bool
}

func (v *keepSize) UnmarshalText(b []byte) error {
	n, err := parseSize(string(b))
	if err != nil {
		return err
	}
	return accept(v, keepSize{n, true}, n == 0 || n >= 1<<20, "is below 1MiB: write a size with its unit, like 500GiB, or 0 to keep nothing on this node")
}

// KeepLimit returns the most bytes that this node may keep, or nil if the free space of its disk
// decides. By default a node that stores nothing for its cluster also keeps nothing.
func (s *Settings) KeepLimit() *int64 {
	if s.KeepSize.set || (s.ClusterSecret != "" && s.RingWeight == 0) {
		return new(s.KeepSize.n)
	}
	return nil
}

type waitingTime time.Duration

func (v *waitingTime) UnmarshalText(b []byte) error {
	d, err := time.ParseDuration(string(b))
	return accept(v, waitingTime(d), err == nil && d >= time.Second, "is not a time of at least a second, like 90m or 48h")
}
