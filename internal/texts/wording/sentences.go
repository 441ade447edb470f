package wording

import "github.com/teleplay/teleplay/internal/texts"

// Sentences returns whole sentences as one message. It leaves out those that are zero.
func Sentences(sentences ...texts.Message) (all texts.Message) {
	for _, next := range sentences {
		if all.IsZero() {
			all = next
		} else if !next.IsZero() {
			// Translators: Two whole sentences, each with its full stop. Change only the space between them.
			all = texts.New("{first} {second}", texts.Values{"first": all, "second": next})
		}
	}
	return all
}
