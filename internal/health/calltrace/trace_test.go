package calltrace

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestDownloadsDoNotReplaceOtherCalls(t *testing.T) {
	var trace Trace
	download := Request{Method: "upload.getFile", Transfer: true}
	trace.End(trace.Begin(download), Result{Failed: true, Kind: "420 FLOOD_WAIT"})
	trace.End(trace.Begin(Request{Method: "channels.getMessages"}), Result{Kind: "posts"})
	for i := range 10_000 {
		trace.End(trace.Begin(download), Result{Kind: "bytes", Remark: fmt.Sprint(i)})
	}
	s := trace.Snapshot()
	check.Equal(t, []string{s.Calls[0].Result, s.Calls[1].Result, s.Calls[2].Remark}, []string{"420 FLOOD_WAIT", "posts", "9500"})
	check.Equal(t, []int{len(s.Calls), len(s.Totals), s.Totals[2].Calls}, []int{502, 3, 10_000})
	check.Equal(t, testing.AllocsPerRun(1000, func() { trace.End(trace.Begin(download), Result{Kind: "bytes"}) }), 0.0)
}

func TestTraceIsBounded(t *testing.T) {
	var trace Trace
	for i := range 5000 {
		trace.Begin(Request{})
		trace.End(trace.Begin(Request{DC: i}), Result{Failed: i%2 == 0})
	}
	check.Equal(t, []int{len(trace.open), len(trace.failures.entries), len(trace.others.entries), len(trace.totals)}, []int{1000, 1500, 2000, 1000})
	clear(trace.open)
	check.Equal(t, trace.Snapshot().Totals[0].Latest.DC, 4000)
}

func TestLabelsAndTimes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var trace Trace
		trace.SetBots(70, []int64{71, 72})
		trace.Begin(Request{})
		for i, r := range []Request{
			{Bot: 70, Channel: -5, Storage: true}, {Bot: 72, Channel: -9, IDs: 200}, {Bot: 99, Channel: -7}, {Bot: 72, Channel: -9, IDs: 3},
			{Bot: 70, Chat: true},
		} {
			call := trace.Begin(r)
			time.Sleep(time.Duration(i) * time.Second)
			trace.End(call, Result{Kind: "ok"})
		}
		trace.Begin(Request{Bot: 71}) // is not overdue
		var got []string
		for _, s := range trace.Snapshot().Totals {
			got = append(got, fmt.Sprintf("%d %s/%s %d %v %v %s", s.Calls, s.Latest.Bot, s.Latest.About, s.IDs, s.Mean, s.Longest, s.Latest.Result))
		}
		check.Equal(t, got, []string{"1 no bot/ 0 10s 10s no response yet", "1 main bot/storage channel 0 0s 0s ok",
			"2 helper bot 2/channel 2 203 2s 3s ok", "1 other bot 1/channel 3 0 2s 2s ok", "1 main bot/chat 0 4s 4s ok"})
	})
}

func BenchmarkCall(b *testing.B) {
	var trace Trace
	b.ReportAllocs()
	for b.Loop() {
		trace.End(trace.Begin(Request{Method: "upload.getFile", Transfer: true}), Result{Kind: "upload.file"})
	}
}
