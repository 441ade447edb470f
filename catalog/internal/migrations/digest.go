package migrations

import (
	"crypto/sha256"
	"fmt"

	"github.com/pressly/goose/v3"
)

// Digest returns a text that changes with each change of the migrations' SQL for one kind of database.
func Digest(dialect goose.Dialect) (string, error) {
	entries, err := files.ReadDir(".")
	if err != nil {
		return "", err
	}
	sum := sha256.New()
	for _, file := range entries {
		text, err := script(dialect, file.Name())
		if err != nil {
			return "", err
		}
		fmt.Fprintln(sum, file.Name(), text)
	}
	return fmt.Sprintf("%x", sum.Sum(nil)), nil
}
