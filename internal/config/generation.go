package config

import (
	"crypto/sha256"
	"fmt"
	"os"

	"github.com/teleplay/teleplay/internal/atomicfile"
)

// generationFile has the latest generation of the library that this node has heard of; see teleplay.Lineage.
const generationFile = "generation"

// generationScope ties the file to a cluster. A node that an operator moves to another library must not depose its leader.
func (s *Settings) generationScope() string {
	sum := sha256.Sum256([]byte("generation/" + s.ClusterSecret))
	return fmt.Sprintf("%x", sum[:4])
}

// KnownGeneration returns what SaveGeneration has stored with the same CLUSTER_SECRET, or 0.
func (s *Settings) KnownGeneration() (generation uint64) {
	text, _ := os.ReadFile(s.inDataDir(generationFile)) // the pinned list and the other nodes know it, too
	var scope string
	_, _ = fmt.Sscan(string(text), &generation, &scope) // a damaged file has no scope
	if scope != s.generationScope() {
		return 0
	}
	return generation
}

func (s *Settings) SaveGeneration(generation uint64) error {
	return atomicfile.Write(s.inDataDir(generationFile), fmt.Appendln(nil, generation, s.generationScope()))
}
