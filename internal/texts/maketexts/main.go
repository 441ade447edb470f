// Command maketexts is "make texts". It runs in the root of the repository.
//
// Without arguments it collects all texts in the template, merges the template into the file of each language, and checks these files.
// With the names of such files it only checks them. A missing translation is listed, and a wrong one is an error.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/teleplay/teleplay/internal/texts/extract"
	"github.com/teleplay/teleplay/internal/texts/po"
)

const (
	languagesFolder = "internal/texts/languages"
	templateName    = "template.pot"
	templateComment = `Written by "make texts". To add a language, copy this file and fill in its header.`
)

const templateHeader = `Project-Id-Version: TelePlay
PO-Revision-Date: YEAR-MO-DA HO:MI+ZONE
Last-Translator:
Language-Team:
Language:
MIME-Version: 1.0
Content-Type: text/plain; charset=UTF-8
Content-Transfer-Encoding: 8bit
Plural-Forms: nplurals=INTEGER; plural=EXPRESSION;
X-Language-Name:
X-Direction: ltr
`

func main() {
	if err := run(".", os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(root string, names []string, out io.Writer) error {
	folder, update := filepath.Join(root, languagesFolder), len(names) == 0
	if update {
		if err := writeTemplate(root); err != nil {
			return err
		}
		names, _ = filepath.Glob(filepath.Join(folder, "*.po")) // the pattern is valid
	}
	template, err := readFile(filepath.Join(folder, templateName))
	if err != nil {
		return err
	}
	var problems []error
	for _, name := range names {
		file, err := readFile(name)
		if err == nil && update {
			file, err = updateFile(name, file, template, out)
		}
		if err == nil {
			err = checkFile(name, file, template, out)
		}
		problems = append(problems, err)
	}
	return errors.Join(problems...)
}

// writeTemplate writes nothing if a call is wrong, because its text would lose its translations.
func writeTemplate(root string) error {
	entries, err := extract.Texts(os.DirFS(root))
	if err != nil {
		return err
	}
	header := po.Entry{Comments: []string{templateComment}, Forms: []string{templateHeader}}
	return writeFile(filepath.Join(root, languagesFolder, templateName), po.File{Header: header, Entries: entries})
}

func updateFile(name string, file, template po.File, out io.Writer) (po.File, error) {
	current := byKey(template.Entries)
	for _, e := range file.Entries {
		if current[e.Key()].ID == "" && strings.Join(e.Forms, "") != "" {
			fmt.Fprintf(out, "%s: removed, because no source has it: %q = %q\n", name, e.ID, e.Forms)
		}
	}
	if err := writeFile(name, merge(file, template, rulesOf(name))); err != nil {
		return file, err
	}
	return readFile(name) // with the new numbers of the lines
}

func readFile(name string) (po.File, error) {
	content, err := os.ReadFile(name)
	if err != nil {
		return po.File{}, err
	}
	file, err := po.Parse(string(content))
	if err != nil {
		return file, fmt.Errorf("%s: %w", name, err)
	}
	return file, nil
}

// writeFile does not touch an unchanged file, so that the apps are not built again.
func writeFile(name string, file po.File) error {
	content := file.String()
	if old, _ := os.ReadFile(name); string(old) == content {
		return nil
	}
	return os.WriteFile(name, []byte(content), 0o644)
}
