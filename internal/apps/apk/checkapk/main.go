// Checkapk fails unless a file is an APK that a node would offer, and has the app's last change. "make package" runs it.
package main

import (
	"flag"
	"fmt"
	"os"

	"github.com/teleplay/teleplay/internal/apps/apk"
)

func main() {
	changed := flag.Int64("changed", 0, "the time of the last commit that changed the app, in seconds since 1970")
	flag.Parse()
	if err := checkFile(flag.Arg(0), *changed); err != nil {
		fmt.Fprintf(os.Stderr, "%v. Run \"make apk\", or delete the file to build without the app.\n", err)
		os.Exit(1)
	}
}

func checkFile(path string, changed int64) error {
	b, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	f, err := apk.Parse(b)
	if err != nil {
		return fmt.Errorf("%s %w", path, err)
	}
	if int64(f.VersionCode) < changed/60 { // the code is the minute of the APK's commit
		return fmt.Errorf("%s is outdated: the app has changed since version %s", path, f.Version)
	}
	return nil
}
