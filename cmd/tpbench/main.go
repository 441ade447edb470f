// Command tpbench measures how fast TelePlay serves films, how much CPU time and memory that takes,
// and how long problems with Telegram delay a stream.
//
// The benchmark policy only simulates reads of a cache. All other benchmarks start a fake Telegram
// as a separate process. The benchmarks cold, sustained, cpu and trouble run TelePlay's download
// code (telegram.Pool) in the process of tpbench. The benchmarks line, proxy, storm, memory, cluster, serve, evening, small, settle and
// upload start complete nodes as processes. The benchmarks cold, sustained, cpu, fake, proxy and upload also use the
// client of the Telegram library gotd.
//
// A benchmark prints a table of its figures. A run with at least the default load also compares
// figures with their goals and limits (limits.go), and fails if a figure misses its limit.
//
// The figures include neither a real network between viewer and node, nor Telegram's own speed and limits.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/alecthomas/kong"
)

type commands struct {
	Cold      coldCommand      `cmd:"" help:"Measures seeks in an uncached film: the time until the first byte, the first 64 KiB and the whole MiB have arrived from Telegram, over warm and idle connections."`
	Sustained sustainedCommand `cmd:"" help:"Measures the throughput of a long download from Telegram, also relative to the rate of the connections."`
	CPU       cpuCommand       `cmd:"" name:"cpu" help:"Measures the CPU time and allocated memory for each byte that is downloaded from Telegram, on a network without delays."`
	Trouble   troubleCommand   `cmd:"" help:"Measures the longest pause in a stream while Telegram's file references expire and Telegram tells a bot to wait."`
	Proxy     proxyCommand     `cmd:"" help:"Compares a node with a plain proxy that has no cache: a first seek, the same seek again, and what three viewers of one film fetch."`
	Line      lineCommand      `cmd:"" set:"limit=1h" help:"Measures the web app behind a household's line, with real TCP: starts, seeks, stalls, keeps, uploads and calls. Needs root."`
	Storm     stormCommand     `cmd:"" help:"Measures a node with many viewers: seeks, uncached films that several viewers read at once, throughput from memory, and a restart."`
	Memory    memoryCommand    `cmd:"" help:"Measures a node's memory while viewers pause or stop reading and while its cache is full, and when the node stops downloading after a viewer has left."`
	Cluster   clusterCommand   `cmd:"" help:"Measures several nodes: what they fetch from Telegram, how fast they read from each other, and how much their caches hold together."`
	Evening   eveningCommand   `cmd:"" set:"limit=20m" help:"Measures filling ahead and keeping: what plays when Telegram is cut off, what the nodes fetch, how much they keep, and whether other viewers notice it."`
	Serve     serveCommand     `cmd:"" set:"limit=20m" help:"Measures a node's CPU time for each byte that it sends: from its caches beside nginx, and from Telegram, the disk and another node beside the last release."`
	Upload    uploadCommand    `cmd:"" help:"Measures the command teleplay upload with a node: its rate and the node's memory on a fast line, and its bytes and the bot's replies on a slow one."`
	Small     smallCommand     `cmd:"" set:"limit=10m" help:"Runs a node with one core, 512 MB and 20,000 files: three films, a backup and an upload at once. Needs root."`
	Settle    settleCommand    `cmd:"" set:"limit=2h" help:"Measures the CPU time from an import, a restore and a scan until the node is quiet."`
	Policy    policyCommand    `cmd:"" help:"Counts the chunks that a node fetches for simulated viewers if its cache uses TelePlay's eviction policy, S3-FIFO or LRU."`
	Fake      fakeCommand      `cmd:"" help:"Checks that the fake Telegram responds at the computed times. If not, the times of the other benchmarks are wrong."`
	Telegram  telegramCommand  `cmd:"" hidden:"" help:"Runs the fake Telegram that the benchmarks start."`
	Plain     plainCommand     `cmd:"" hidden:"" help:"Runs a server that only writes bytes from memory. The benchmarks storm and cluster compare nodes with it."`
	Busy      busyCommand      `cmd:"" hidden:"" help:"Keeps one CPU busy, for the benchmark evening."`
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	var c commands
	parsed := kong.Parse(&c, kong.Name("tpbench"), kong.BindTo(ctx, (*context.Context)(nil)), kong.Vars{"idle": idleTime.String()},
		kong.Description(
			"Measures how fast TelePlay serves films from a fake Telegram. Runs with at least the default load check limits, and fail if a figure misses its limit."))
	parsed.FatalIfErrorf(parsed.Run())
}
