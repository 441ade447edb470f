package console

import (
	"io"
	"os"
	"path"
	"strings"
	"sync/atomic"

	"github.com/vbauerster/mpb/v8"
	"github.com/vbauerster/mpb/v8/decor"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// barWidth is the width of a bar in columns. The text behind it is cut at the edge of the terminal.
const barWidth = 22

// bars draws a bar for each file that has begun, and below them one for the whole queue.
type bars struct {
	out      io.Writer
	terminal *mpb.Progress
	total    *bar
	files    map[int]*bar // by Item.number
}

func newBars(out io.Writer) *bars {
	b := &bars{out: out, terminal: mpb.New(mpb.WithOutput(out), mpb.WithAutoRefresh()), files: map[int]*bar{}}
	b.total = b.add(1 << 30)
	return b
}

// print prints a line above the bars. It reports false if the terminal has failed.
func (b *bars) print(line string) bool {
	_, err := io.WriteString(b.terminal, line)
	return err == nil
}

func (b *bars) draw(s status) {
	old := b.files
	b.files = map[int]*bar{}
	for _, i := range s.begun {
		file := old[i.number]
		if file == nil {
			file = b.add(i.number)
		}
		delete(old, i.number)
		b.files[i.number] = file
		file.set(i.size-i.missing, i.size, teleplay.FormatSize(i.size-i.missing)+" of "+teleplay.FormatSize(i.size)+", "+path.Base(i.name))
	}
	for _, file := range old {
		file.remove()
	}
	if !s.busy {
		s.sent, s.total = 0, 0
	}
	b.total.set(s.sent, s.total, s.text)
}

// close removes the bars, and prints the last lines.
func (b *bars) close() {
	if terminal, ok := b.out.(*os.File); ok {
		terminal.WriteString("\r  \r") // removes the echo of Ctrl-C, which would shift the last rows
	}
	b.draw(status{})
	b.total.remove()
	b.terminal.Wait()
}

// bar is one row. Without a total it has only its text.
type bar struct {
	row  *mpb.Bar // nil = the terminal has failed
	text atomic.Value
}

// add adds a row below those with a lower place.
func (b *bars) add(place int) *bar {
	row := &bar{}
	row.text.Store("")
	style := mpb.BarStyle().Build()
	// The bar is a part of the text, because mpb would give all columns to a long text and none to a filler.
	text := decor.Any(func(s decor.Statistics) string {
		var line strings.Builder
		if s.Total > 0 && style.Fill(&line, s) == nil {
			line.WriteString(" ")
		}
		return line.String() + row.text.Load().(string)
	})
	row.row, _ = b.terminal.Add(0, nil, mpb.BarPriority(place), mpb.BarWidth(barWidth), mpb.BarFillerTrim(), mpb.PrependDecorators(text))
	return row
}

func (b *bar) set(current, total int64, text string) {
	b.text.Store(Printable(text))
	if b.row != nil {
		b.row.SetTotal(total, false)
		b.row.SetCurrent(current)
	}
}

func (b *bar) remove() {
	if b.row != nil {
		b.row.Abort(true)
	}
}
