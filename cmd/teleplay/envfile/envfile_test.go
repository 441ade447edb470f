package envfile_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/envfile"
)

func TestParseReturnsValuesAndProblems(t *testing.T) {
	vars, problems := envfile.Parse("A=1\nB=\xfc\nC=$A")
	if want := map[string]string{"A": "1", "C": "1"}; !maps.Equal(vars, want) {
		t.Errorf("the values are %v, want %v", vars, want)
	}
	want := []envfile.Problem{
		{Line: 2, Name: "B", Text: "has characters that are not in UTF-8: save the file in UTF-8", InValue: true},
	}
	if !slices.Equal(problems, want) {
		t.Errorf("the problems are %v, want %v", problems, want)
	}
	if _, problems := envfile.Parse("A=1"); problems != nil {
		t.Errorf("a correct file has the problems %#v, want nil", problems)
	}
}

func TestTextReadsOnlyPlainText(t *testing.T) {
	if text, err := envfile.Text([]byte("\ufeffA=1\r\n")); text != "A=1\n" || err != nil {
		t.Errorf("Text returned %q and %v, want the plain line", text, err)
	}
	if _, err := envfile.Text([]byte(`{\rtf1 A=1}`)); err == nil {
		t.Error("Text accepted the document of a word processor")
	}
}

func TestValueRemovesQuotationMarks(t *testing.T) {
	if got := envfile.Value(` "1","2" `); got != "1,2" {
		t.Errorf("Value returned %q, want 1,2", got)
	}
}
