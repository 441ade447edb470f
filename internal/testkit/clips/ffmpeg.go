package clips

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// runFFmpeg tries each ffmpeg in PATH until one makes the file. The first one is under test, and must also read
// what it cannot write: conda-forge's has no encoder for Theora or for the profile Main of AAC.
func runFFmpeg(args []string) error {
	errs := []error{errors.New("no ffmpeg in PATH can make it")}
	for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
		program, err := exec.LookPath(filepath.Join(dir, "ffmpeg"))
		if err != nil {
			continue
		}
		out, err := exec.Command(program, append([]string{"-nostdin", "-y", "-v", "error"}, withRotation(program, args)...)...).CombinedOutput()
		if err == nil {
			return nil
		}
		errs = append(errs, fmt.Errorf("%s: %w\n%s", program, err, out))
	}
	return errors.Join(errs...)
}

// withRotation repeats the metadata "rotate=DEGREES" as the option -display_rotation, if the program has it.
// ffmpeg 5 knows only the metadata, and ffmpeg 9 only the option.
func withRotation(program string, args []string) []string {
	i := slices.IndexFunc(args, func(arg string) bool { return strings.HasPrefix(arg, "rotate=") })
	if i < 1 || args[i-1] != "-metadata:s:v" {
		return args
	}
	if help, _ := exec.Command(program, "-h", "long").Output(); !bytes.Contains(help, []byte("-display_rotation")) {
		return args
	}
	return append([]string{"-display_rotation", strings.TrimPrefix(args[i], "rotate=")}, args...)
}
