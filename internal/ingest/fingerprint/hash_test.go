package fingerprint_test

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
)

func TestHashDoesNotDependOnThePieces(t *testing.T) {
	text, err := os.ReadFile("testdata/vectors.json")
	if err != nil {
		t.Fatal(err)
	}
	var file struct {
		Hashes []struct {
			Size int
			Hash string
		}
	}
	if err := json.Unmarshal(text, &file); err != nil || len(file.Hashes) == 0 {
		t.Fatalf("got %d vectors and error %v", len(file.Hashes), err)
	}
	random := rand.New(rand.NewPCG(1, 2))
	for _, v := range file.Hashes {
		content := make([]byte, v.Size)
		new(pattern).ReadAt(content, 0)
		var sums []fingerprint.Sum
		for part := range slices.Chunk(content, fingerprint.PartSize) {
			sums = append(sums, fingerprint.SumOf(part))
		}
		if got := fingerprint.Hash(sums); got != v.Hash || !fingerprint.ValidHash(got) {
			t.Errorf("size %d: the sums give %s, want %s", v.Size, got, v.Hash)
		}
		for _, piece := range []int{v.Size, fingerprint.PartSize, 1 + random.IntN(v.Size), 1 + random.IntN(5000)} {
			var h fingerprint.Hasher
			for b := range slices.Chunk(content, piece) {
				h.Write(b)
			}
			if got := h.Hash(); got != v.Hash {
				t.Errorf("size %d: pieces of %d bytes give %s, want %s", v.Size, piece, got, v.Hash)
			}
		}
	}
}

func TestOnlyWholeBlocksOfZerosAreHoles(t *testing.T) {
	utf16 := bytes.Repeat([]byte{'a', 0}, 4096)
	if p := fingerprint.PartOf(3*fingerprint.PartSize, slices.Concat(utf16, make([]byte, 4096+5))); p.Index != 3 || p.Zeros != 4096+5 {
		t.Errorf("the part has the index %d and %d zeros", p.Index, p.Zeros)
	}
}

func TestFingerprintOfZeros(t *testing.T) {
	for _, size := range []int64{1, 327680, 327681, 1 << 20} {
		if want, _ := fingerprint.Of(bytes.NewReader(make([]byte, size)), size); fingerprint.OfZeros(size) != want {
			t.Errorf("size %d: got %s, want %s", size, fingerprint.OfZeros(size), want)
		}
	}
}
