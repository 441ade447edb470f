package posts

import "testing"

// Each part of a post changes its key, and the same post always gets the same one.
func TestNewKey(t *testing.T) {
	seen := map[Key]bool{}
	for i := range 10_000 {
		channel, message, document, attempt := -1_000_000_000_001-int64(i%10), int32(i/10%10), int64(i/100%10), i/1000
		key := NewKey(channel, message, document, attempt)
		if !key.Valid() || key.Number >= 0 || seen[key] || key != NewKey(channel, message, document, attempt) {
			t.Fatalf("post %d got the key %+v, want a valid and negative one that only this post gets, each time", i, key)
		}
		seen[key] = true
	}
}
