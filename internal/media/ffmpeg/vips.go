package ffmpeg

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
)

// ErrNoVips means that the node has no vips. The node then works without it.
var ErrNoVips = errors.New("vips is not installed")

// maxScaled limits a JPEG that vips writes, in bytes.
const maxScaled = 16 << 20

// photoHeadSize is how many bytes at the beginning of a photo have its colour profile and the structure of a HEIC.
const photoHeadSize = 1 << 20

// photoFormats matches the beginning of a JPEG, PNG, GIF, WebP, TIFF, HEIC or AVIF. vips also reads documents, which may
// refer to other files.
var photoFormats = regexp.MustCompile(`^(ffd8ff|89504e47|47494638|52494646.{8}57454250|49492a00|4d4d002a|.{8}66747970)`)

// Vips is the program of libvips. It scales photos that the node cannot decode itself, under the same limits as ffmpeg.
type Vips struct {
	path, dir   string
	confinement atomic.Pointer[confinement]
}

// FindVips looks for vips in PATH. It returns ErrOff if ffmpeg is turned off.
func FindVips(o Options) (*Vips, error) {
	if o.Path == Off {
		return nil, ErrOff
	}
	path, err := absolute("vips")
	if err != nil {
		return nil, ErrNoVips
	}
	v := &Vips{path: path, dir: o.Dir}
	v.confinement.Store(new(newConfinement(o, path)))
	return v, nil
}

// Path returns the path of the program.
func (v *Vips) Path() string { return v.path }

// Scale returns a photo as an upright JPEG without metadata, at most side pixels wide and high. It returns an error of
// photo unchanged, and ErrDamaged if vips cannot read the photo. The end of ctx must end a waiting Read.
func (v *Vips) Scale(ctx context.Context, photo io.Reader, side int) ([]byte, error) {
	return v.scale(ctx, *v.confinement.Load(), photo, side)
}

func (v *Vips) scale(ctx context.Context, c confinement, photo io.Reader, side int) ([]byte, error) {
	from := bufio.NewReaderSize(photo, photoHeadSize)
	head, err := from.Peek(photoHeadSize)
	if err != nil && err != io.EOF {
		return nil, err
	}
	if !photoFormats.MatchString(fmt.Sprintf("%.12x", head)) {
		return nil, fmt.Errorf("%w: the file is no photo in a known format", ErrDamaged)
	}
	n := strconv.Itoa(side)
	args := []string{"thumbnail_source", "[descriptor=0]", ".jpg[Q=85,strip,background=255]", n, "--height", n, "--size", "down"}
	if bytes.Contains(head, []byte("acsp")) || bytes.Contains(head, []byte("iCCP")) { // vips 8.14 would tint a photo that has no colour profile
		args = append(args, "--export-profile", "srgb")
	}
	detachGainMap(head) // head is the buffer of from
	// Since version 8.16, vips cannot read a HEIC or AVIF from a pipe.
	stdin, err := scratchFile(v.dir)
	if err != nil {
		return nil, fmt.Errorf("start vips: %w", err)
	}
	defer stdin.Close()
	if _, err := from.WriteTo(struct{ io.Writer }{stdin}); err != nil { // os.File.ReadFrom would wrap the errors of photo
		return nil, err
	}
	if _, err := stdin.Seek(0, io.SeekStart); err != nil {
		return nil, fmt.Errorf("start vips: %w", err)
	}
	process, err := launch{
		program: v.path, stdin: stdin, parent: v.dir, maxWait: maxWait, args: args, confined: c,
		env: []string{"VIPS_BLOCK_UNTRUSTED=1", "VIPS_WARNING=0", "VIPS_CONCURRENCY=" + strconv.Itoa(threads())},
	}.start(ctx)
	if err != nil {
		return nil, err
	}
	scaled, err := io.ReadAll(io.LimitReader(process, maxScaled+1))
	process.Close()
	if exit, ok := errors.AsType[*exec.ExitError](err); (ok && exit.ExitCode() == 1 && !machineMessages.MatchString(err.Error())) || len(scaled) > maxScaled {
		return nil, fmt.Errorf("%w: vips: %v", ErrDamaged, err)
	}
	return scaled, err
}

// detachGainMap renames the references of metadata and auxiliary pictures in a HEIC with a gain map, so that readers
// skip them. iPhones save such photos since iOS 18, and libheif before 1.18 refuses a reference to their item "tmap".
func detachGainMap(head []byte) {
	at := bytes.Index(head, []byte("iref"))
	if at < 8 || string(head[4:8]) != "ftyp" || !bytes.Contains(head[:at], []byte("tmap")) {
		return
	}
	size := int64(binary.BigEndian.Uint32(head[at-4:]))
	references := head[at:min(int64(len(head)), int64(at)+max(0, size-4))]
	copy(references, strings.NewReplacer("cdsc", "free", "auxl", "free").Replace(string(references)))
}
